manifest:
  apiVersion: apps/v1
  kind: ControllerRevision
  metadata: { name: web }
  revision: 1
  data: { spec: { a: b } }
skip: [data.spec]
cases:
  other data: { update: { data.spec.a: c } }
