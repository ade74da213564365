manifest:
  apiVersion: rbac.authorization.k8s.io/v1
  kind: Role
  metadata: { name: reader }
  rules: [{ apiGroups: [apps], resources: [deployments], resourceNames: [web], verbs: [get] }]
cases:
  a path: { create: { 'rules[0]': { nonResourceURLs: [/healthz], verbs: [get] } } }
  a name with a slash: { create: { metadata.name: a/b } }
