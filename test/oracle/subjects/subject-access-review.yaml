manifest:
  apiVersion: authorization.k8s.io/v1
  kind: SubjectAccessReview
  metadata: {}
  spec:
    user: nobody
    uid: one
    groups: [nobodies]
    extra: { scopes: [none] }
    resourceAttributes: { verb: get, group: apps, version: v1, resource: deployments, subresource: scale, namespace: default, name: web }
cases:
  a path: { create: { spec.resourceAttributes: null, spec.nonResourceAttributes: { verb: get, path: /nothing } } }
  a path and a resource: { create: { spec.nonResourceAttributes: { verb: get, path: /nothing } } }
  no user and no group: { create: { spec.user: null, spec.groups: null } }
  a master: { create: { spec.groups: ['system:masters'] } }
