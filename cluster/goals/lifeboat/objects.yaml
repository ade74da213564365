apiVersion: apps/v1
kind: Deployment
metadata: { name: lifeboat }
spec:
  replicas: 1
  selector: { matchLabels: { app: lifeboat } }
  template:
    metadata: { labels: { app: lifeboat } }
    spec:
      terminationGracePeriodSeconds: 1
      tolerations:
        - key: node.kubernetes.io/not-ready
          operator: Exists
          effect: NoExecute
          tolerationSeconds: 75
      containers: [{ name: radio, image: web:1 }]
