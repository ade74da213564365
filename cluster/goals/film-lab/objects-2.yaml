apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
metadata: { name: editor }
spec:
  spec:
    devices:
      requests:
        - name: gpu
          exactly: { deviceClassName: gpu.film-lab.example }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: editor }
spec:
  # The setup scales it up once every GPU is free.
  replicas: 0
  selector: { matchLabels: { app: editor } }
  strategy: { type: Recreate }
  template:
    metadata: { labels: { app: editor } }
    spec:
      terminationGracePeriodSeconds: 1
      resourceClaims: [{ name: gpu, resourceClaimTemplateName: editor }]
      containers:
        - name: editor
          image: pause
          resources: { claims: [{ name: gpu }] }
