manifest:
  apiVersion: resource.k8s.io/v1
  kind: ResourceClaimTemplate
  metadata: { name: gpu }
  spec:
    metadata: { labels: { app: train }, annotations: { note: a } }
    spec: { devices: { requests: [{ name: gpu, exactly: { deviceClassName: gpu.example.com, adminAccess: false } }] } }
cases:
  other metadata: { create: { spec.metadata: { name: a, namespace: b, finalizers: [example.com/a] } } }
  an invalid annotation: { create: { spec.metadata.annotations: { a b: c } } }
  empty metadata fields: { create: { spec.metadata: { name: '', creationTimestamp: $null, finalizers: [] } } }
  an alpha field: { create: { 'spec.spec.devices.requests[0].exactly.tolerations': [{ key: a }] } }
  a short finalizer: { create: { metadata.finalizers: [short] } }
  update without a version: { update: { metadata.resourceVersion: null } }
  create by PUT: { request: PUT $object, create: {} }
  delete: { request: DELETE $object }
