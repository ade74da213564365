manifest:
  apiVersion: authorization.k8s.io/v1
  kind: SelfSubjectRulesReview
  metadata: {}
  spec: { namespace: default }
path: /apis/authorization.k8s.io/v1/selfsubjectrulesreviews
vary: []
ignore: [metadata.managedFields, status]
cases:
  no namespace: { create: { spec: {} } }
