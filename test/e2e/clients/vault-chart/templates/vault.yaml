# These objects are stored differently than they're sent, because of defaults, nulls and empty maps.
apiVersion: v1
kind: Secret
metadata: { name: vault }
stringData: { combination: "1234" }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: vault, creationTimestamp: null }
spec:
  replicas: 1
  strategy: {}
  selector: { matchLabels: { app: vault } }
  template:
    metadata: { labels: { app: vault }, annotations: null }
    spec:
      securityContext: {}
      containers:
        - name: web
          image: web
          ports: [{ containerPort: 80 }]
          env: [{ name: EMPTY, value: "" }, { name: POD, valueFrom: { fieldRef: { fieldPath: metadata.name } } }]
          resources: { requests: { cpu: 0.1 } }
---
apiVersion: example.com/v1
kind: Safe
metadata: { name: vault }
spec:
  options: {}
  boxes: [{ name: a, size: 1 }]
