apiVersion: v1
kind: Namespace
metadata: { name: lost-property }
---
apiVersion: v1
kind: ServiceAccount
metadata: { name: bot }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: bot }
rules:
  - { verbs: [get], apiGroups: [""], resources: [configmaps, pods] }
  - { verbs: [patch], apiGroups: [apps], resources: [deployments] }
  - { verbs: [delete], apiGroups: [""], resources: [jobs] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: bot }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: bot }
subjects: [{ kind: ServiceAccount, name: bot, namespace: cloakroom }]
