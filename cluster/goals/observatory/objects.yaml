# The solution fills the node. Unlike CPU or memory, that doesn't affect scenes or other Pods' scores.
apiVersion: v1
kind: Pod
metadata: { name: archive }
spec:
  nodeName: node-1
  containers:
    - name: archive
      image: pause
      resources: { requests: { ephemeral-storage: 13500Mi }, limits: { ephemeral-storage: 20000Mi } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: observatory }
spec:
  replicas: 1
  # In a rolling update, an earlier attempt's Pod would take up the space that the next one needs.
  strategy: { type: Recreate }
  selector: { matchLabels: { app: observatory } }
  template:
    metadata: { labels: { app: observatory } }
    spec:
      nodeSelector: { kubernetes.io/hostname: node-1 }
      containers:
        - name: camera
          image: web:1
          resources: { requests: { ephemeral-storage: 32000Mi } }
        - name: tracker
          image: pause
          resources: { requests: { ephemeral-storage: 1200Mi } }
