apiVersion: v1
kind: Pod
metadata: {name: p}
spec:
  containers:
  - name: a
    image: a
    args: [a, b]
    ports: [{containerPort: 9, hostPort: 10}, {containerPort: 80, hostPort: 80}]
  - {name: b, image: "x&y"}
