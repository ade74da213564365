apiVersion: v1
kind: ServiceAccount
metadata: { name: bids }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: bids }
rules:
  - { apiGroups: [coordination.k8s.io], resources: [leases], verbs: [get, create, update] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: bids }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: bids }
subjects: [{ kind: ServiceAccount, name: bids, namespace: auction-house }]
---
apiVersion: v1
kind: ServiceAccount
metadata: { name: importer }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: importer }
rules:
  - { apiGroups: [""], resources: [configmaps], verbs: [get, create, patch] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: importer }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: importer }
subjects: [{ kind: ServiceAccount, name: importer, namespace: auction-house }]
---
apiVersion: v1
kind: ConfigMap
metadata: { name: inbox }
data: { batch: "1", lots: "Oak table,120\nBrass lamp,45\n" }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: bids }
spec:
  selector: { matchLabels: { app: bids } }
  template:
    metadata: { labels: { app: bids } }
    spec:
      serviceAccountName: bids
      containers:
        - name: bids
          image: course-desk
          readinessProbe:
            httpGet: { path: /, port: 8080 }
            periodSeconds: 2
            timeoutSeconds: 10
            failureThreshold: 2
---
apiVersion: v1
kind: Service
metadata: { name: bids }
spec:
  selector: { app: bids }
  ports: [{ port: 80, targetPort: 8080 }]
