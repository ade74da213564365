apiVersion: apps/v1
kind: Deployment
metadata: { name: ferry }
spec:
  replicas: 2
  selector: { matchLabels: { app: ferry } }
  template:
    metadata: { labels: { app: ferry } }
    spec:
      containers:
        - name: ferry
          # Unlike `web`, this image ignores `containerPort`, as real programs do.
          image: hashicorp/http-echo:1.0
          args: ['-listen=:3000', '-text=All aboard!']
          ports: [{ containerPort: 3000 }]
---
apiVersion: v1
kind: Service
metadata: { name: ferry }
spec:
  selector: { app: ferry }
  ports: [{ port: 8080, targetPort: 8080 }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: passenger }
spec:
  replicas: 1
  selector: { matchLabels: { app: passenger } }
  template:
    metadata: { labels: { app: passenger } }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: passenger
          image: busybox
          command: [sh, -c, 'while true; do curl -sS -m 2 http://ferry:8080; sleep 3; done']
