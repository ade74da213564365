manifest:
  apiVersion: authorization.k8s.io/v1
  kind: LocalSubjectAccessReview
  metadata: {}
  spec: { user: nobody, resourceAttributes: { verb: get, resource: pods, namespace: $namespace } }
path: /apis/authorization.k8s.io/v1/namespaces/$namespace/localsubjectaccessreviews
vary: []
cases:
  another namespace: { create: { spec.resourceAttributes.namespace: elsewhere } }
  a path: { create: { spec.resourceAttributes: null, spec.nonResourceAttributes: { verb: get, path: /healthz } } }
  nobody: { create: { spec.user: null } }
