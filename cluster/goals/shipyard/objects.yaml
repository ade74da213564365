apiVersion: apps/v1
kind: Deployment
metadata: { name: customer }
spec:
  replicas: 1
  selector: { matchLabels: { app: customer } }
  template:
    metadata: { labels: { app: customer } }
    spec:
      containers:
        - name: customer
          image: busybox
          command: [sleep, "86400"]
