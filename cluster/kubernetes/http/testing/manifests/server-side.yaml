apiVersion: apps/v1
kind: Deployment
metadata: {name: shared}
spec:
  replicas: 1
  selector: {matchLabels: {app: shared}}
  template:
    metadata: {labels: {app: shared}}
    spec: {containers: [{name: nginx, image: nginx}]}
