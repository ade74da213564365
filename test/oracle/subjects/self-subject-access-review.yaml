manifest:
  apiVersion: authorization.k8s.io/v1
  kind: SelfSubjectAccessReview
  metadata: {}
  spec: { resourceAttributes: { verb: get, resource: pods } }
path: /apis/authorization.k8s.io/v1/selfsubjectaccessreviews
vary: []
cases:
  no question: { create: { spec: {} } }
  a path and a resource: { create: { spec.nonResourceAttributes: { verb: get, path: /healthz } } }
