apiVersion: v1
kind: ResourceQuota
metadata: { name: tables }
spec:
  hard: { pods: "3" }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: tea }
spec:
  replicas: 3
  strategy:
    rollingUpdate: { maxSurge: 33%, maxUnavailable: 33% }
  selector: { matchLabels: { app: tea } }
  template:
    metadata: { labels: { app: tea } }
    spec:
      # A terminating Pod counts toward the quota, which would add a back-off to every step.
      terminationGracePeriodSeconds: 0
      containers:
        - name: tea
          image: web:1
          ports: [{ containerPort: 8080 }]
          readinessProbe: { httpGet: { port: 8080 }, initialDelaySeconds: 3, periodSeconds: 1 }
