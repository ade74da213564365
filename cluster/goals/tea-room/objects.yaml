apiVersion: v1
kind: Service
metadata: { name: tea }
spec:
  selector: { app: tea }
  ports: [{ port: 80, targetPort: 8080 }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: tea }
spec:
  replicas: 2
  strategy:
    rollingUpdate: { maxSurge: 100%, maxUnavailable: 100% }
  selector: { matchLabels: { app: tea } }
  template:
    metadata: { labels: { app: tea } }
    spec:
      containers:
        - name: tea
          image: course-tea:1
          ports: [{ containerPort: 8080 }]
