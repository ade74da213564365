apiVersion: apps/v1
kind: Deployment
metadata: { name: goldsmith }
spec:
  # The Pods start once the namespace has its label.
  replicas: 0
  selector: { matchLabels: { app: goldsmith } }
  template:
    metadata: { labels: { app: goldsmith } }
    spec:
      securityContext: { runAsUser: 1000 }
      containers:
        - name: bench
          image: web:1
          ports: [{ containerPort: 8080 }]
