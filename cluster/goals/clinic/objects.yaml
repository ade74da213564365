apiVersion: apps/v1
kind: Deployment
metadata: { name: clinic }
spec:
  replicas: 2
  selector: { matchLabels: { app: clinic } }
  template:
    metadata: { labels: { app: clinic } }
    spec:
      containers:
        - name: doctor
          # Unlike `web`, this image ignores `containerPort`, as real programs do.
          image: hashicorp/http-echo:1.0
          args: ['-listen=:8080', '-text=Next, please!']
          ports: [{ containerPort: 8080 }]
          readinessProbe:
            httpGet: { path: /, port: 8081 }
            periodSeconds: 1
---
apiVersion: v1
kind: Service
metadata: { name: clinic }
spec:
  selector: { app: clinic }
  ports: [{ port: 8080 }]
