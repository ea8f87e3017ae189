apiVersion: v1
kind: Pod
metadata:
  name: web-1
  annotations: {number: "10", equal: 1Gi, mixed: "v10", some: "10", id: "1798927200000000003"}
spec:
  activeDeadlineSeconds: 100
  containers:
  - {name: a, image: a, resources: {requests: {memory: 10Gi, cpu: "1500m"}}}
---
apiVersion: v1
kind: Pod
metadata:
  name: web-10
  annotations: {number: "9", equal: 1024Mi, mixed: "v9", id: "1798927200000000001"}
spec:
  activeDeadlineSeconds: 20
  containers:
  - {name: a, image: a, resources: {requests: {memory: 500Mi, cpu: "2"}}}
---
apiVersion: v1
kind: Pod
metadata:
  name: web-2
  annotations: {number: "-1.5", equal: 1G, mixed: "5", some: "-1.5", id: "1798927200000000002"}
spec:
  activeDeadlineSeconds: 3
  containers:
  - {name: a, image: a, resources: {requests: {memory: 1Gi, cpu: "250m"}}}
