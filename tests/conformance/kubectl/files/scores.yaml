apiVersion: example.com/v1
kind: Report
metadata: {name: a}
spec: {score: 0.9, load: 10.5, limit: 9.75, weight: -1, offset: -0.5, id: 9007199254740993, seen: "2026-01-01T13:00:00Z", rank: -1, note: ""}
---
apiVersion: example.com/v1
kind: Report
metadata: {name: b}
spec: {score: 0.25, load: 9.5, limit: 10.25, offset: -10.5, id: 9007199254740992, seen: null, rank: null}
---
apiVersion: example.com/v1
kind: Report
metadata: {name: c}
spec: {score: 0.5, load: 100.5, limit: 100.5, weight: 0, offset: 0.00000025, id: 7, seen: "2026-01-01T11:00:00Z", note: x}
