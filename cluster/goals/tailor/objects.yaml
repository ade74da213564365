apiVersion: v1
kind: ConfigMap
metadata: { name: base }
data:
  kustomization: |
    resources: [fitting.yaml]
    configMapGenerator:
      - name: cloth
        literals: [CLOTH=wool, BUTTONS=horn]
  fitting: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: fitting }
    spec:
      replicas: 1
      selector: { matchLabels: { app: fitting, line: everyday } }
      template:
        metadata: { labels: { app: fitting, line: everyday } }
        spec:
          terminationGracePeriodSeconds: 1
          containers:
            - name: fitting
              image: web:1
              ports: [{ containerPort: 8080 }]
              envFrom: [{ configMapRef: { name: cloth } }]
    ---
    apiVersion: v1
    kind: Service
    metadata: { name: fitting }
    spec:
      selector: { app: fitting, line: everyday }
      ports: [{ port: 8080 }]
---
# The rest is what `kubectl apply -k` generates from this base.
apiVersion: v1
kind: ConfigMap
metadata: { name: cloth-2cdgcgtm55 }
data: { CLOTH: wool, BUTTONS: horn }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: fitting }
spec:
  replicas: 1
  selector: { matchLabels: { app: fitting, line: everyday } }
  template:
    metadata: { labels: { app: fitting, line: everyday } }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: fitting
          image: web:1
          ports: [{ containerPort: 8080 }]
          envFrom: [{ configMapRef: { name: cloth-2cdgcgtm55 } }]
---
apiVersion: v1
kind: Service
metadata: { name: fitting }
spec:
  selector: { app: fitting, line: everyday }
  ports: [{ port: 8080 }]
