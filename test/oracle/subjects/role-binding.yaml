manifest:
  apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  metadata: { name: sample-role-binding }
  roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: sample-reader }
  subjects:
    - { kind: ServiceAccount, name: robot, namespace: elsewhere }
    - { kind: User, name: ann, apiGroup: rbac.authorization.k8s.io }
cases:
  to a Role: { create: { roleRef.kind: Role } }
  to a ClusterRole: { create: { roleRef.kind: ClusterRole } }
  a role with a slash: { create: { roleRef.name: a/b } }
  a group: { create: { 'subjects[1]': { kind: Group, name: 'team:a' } } }
  an account with a group: { create: { 'subjects[0].apiGroup': rbac.authorization.k8s.io } }
