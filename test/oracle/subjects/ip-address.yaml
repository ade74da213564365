manifest:
  apiVersion: networking.k8s.io/v1
  kind: IPAddress
  metadata: { name: 10.200.0.7 }
  spec: { parentRef: { group: example.com, resource: gateways, namespace: shop, name: web } }
cases:
  IPv6: { create: { metadata.name: 'fd00::1' } }
  not canonical: { create: { metadata.name: 'fd00:0::1' } }
  leading zeros: { create: { metadata.name: 010.200.0.7 } }
  slashes: { create: { spec.parentRef: { resource: a/b, namespace: a/b, name: a/b } } }
  a short finalizer: { create: { metadata.finalizers: [short] } }
  update without a version: { update: { metadata.resourceVersion: null } }
  create by PUT: { request: PUT $object, create: {} }
  delete: { request: DELETE $object }
