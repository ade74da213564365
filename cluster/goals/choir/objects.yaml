apiVersion: v1
kind: ResourceQuota
metadata: { name: town }
spec:
  hard: { requests.cpu: 2500m }
---
apiVersion: v1
kind: LimitRange
metadata: { name: usual }
spec:
  limits:
    - type: Container
      default: { cpu: "1" }
      defaultRequest: { cpu: "1" }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: choir }
spec:
  # The singers start once the town's rules are in place.
  replicas: 0
  selector: { matchLabels: { app: choir } }
  template:
    metadata: { labels: { app: choir } }
    spec:
      containers:
        - name: singer
          image: web:1
