manifest:
  apiVersion: networking.k8s.io/v1
  kind: ServiceCIDR
  metadata: { name: sample-range }
  spec: { cidrs: [10.200.0.0/24] }
cases:
  both families: { create: { 'spec.cidrs[1]': 'fd00::/112' } }
  one family twice: { create: { 'spec.cidrs[1]': 10.201.0.0/24 } }
  three ranges: { create: { spec.cidrs: [a, b, c] } }
  host bits: { create: { spec.cidrs: [10.200.0.1/24] } }
  leading zeros: { create: { spec.cidrs: [010.200.0.0/24] } }
  uppercase: { create: { spec.cidrs: ['FD00::/112'] } }
  add a family: { update: { 'spec.cidrs[1]': 'fd00::/112' } }
  add the same family: { update: { 'spec.cidrs[1]': 10.201.0.0/24 } }
  the default range: { request: GET $collection/kubernetes }
  a short finalizer: { create: { metadata.finalizers: [short] } }
  update without a version: { update: { metadata.resourceVersion: null } }
  create by PUT: { request: PUT $object, create: {} }
  delete: { request: DELETE $object }
