manifest:
  apiVersion: storage.k8s.io/v1
  kind: VolumeAttributesClass
  metadata: { name: sample-attributes }
  driverName: disk.example.com
  parameters: { iops: '500' }
cases:
  an empty key: { create: { parameters: { '': a } } }
  a short finalizer: { create: { metadata.finalizers: [short] } }
  update without a version: { update: { metadata.resourceVersion: null } }
  create by PUT: { request: PUT $object, create: {} }
  delete: { request: DELETE $object }
