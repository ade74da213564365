apiVersion: v1
kind: ServiceAccount
metadata: { name: railway }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: signals }
rules:
  - { apiGroups: [coordination.k8s.io], resources: [leases], verbs: [get, create, update] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: signals }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: signals }
subjects: [{ kind: Group, name: "system:serviceaccounts:signal-box" }]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: surveyor }
rules:
  - { apiGroups: [""], resources: [configmaps], verbs: [list] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: surveyor }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: surveyor }
subjects: [{ kind: Group, name: "system:serviceaccounts:signal-box" }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: signals }
spec:
  selector: { matchLabels: { app: signals } }
  template:
    metadata: { labels: { app: signals } }
    spec:
      serviceAccountName: railway
      containers:
        - name: signals
          image: course-desk
          readinessProbe:
            httpGet: { path: /, port: 8080 }
            periodSeconds: 2
            timeoutSeconds: 10
            failureThreshold: 2
---
apiVersion: v1
kind: Service
metadata: { name: signals }
spec:
  selector: { app: signals }
  ports: [{ port: 80, targetPort: 8080 }]
