manifest:
  apiVersion: resource.k8s.io/v1
  kind: DeviceClass
  metadata: { name: sample.example.com }
  spec:
    selectors: [&selector { cel: { expression: device.driver == 'gpu.example.com' } }]
    config: [{ opaque: { driver: gpu.example.com, parameters: { sharing: true } } }]
cases:
  an alpha field: { create: { spec.extendedResourceName: example.com/gpu } }
  a driver in uppercase: { create: { 'spec.config[0].opaque.driver': GPU.example.com } }
  parameters that are a list: { create: { 'spec.config[0].opaque.parameters': [1] } }
  parameters that are null: { create: { 'spec.config[0].opaque.parameters': $null } }
  large parameters: { create: { 'spec.config[0].opaque.parameters.a': '$repeat(a,10240)' } }
  the beta version: { request: GET /apis/resource.k8s.io/v1beta1/deviceclasses }
  the beta version in the body: { create: { apiVersion: resource.k8s.io/v1beta1 } }
  an attribute as the result: { create: { 'spec.selectors[0].cel.expression': "device.attributes['a.io'].fast" } }
  an indexed attribute as the result: { create: { 'spec.selectors[0].cel.expression': "device.attributes['a.io']['fast']" } }
  a string as the result: { create: { 'spec.selectors[0].cel.expression': "device.driver" } }
  a map as the result: { create: { 'spec.selectors[0].cel.expression': "device.attributes['a.io']" } }
  a quantity as the result: { create: { 'spec.selectors[0].cel.expression': "device.capacity['a.io'].memory" } }
  the device as the result: { create: { 'spec.selectors[0].cel.expression': "device" } }
  dyn as the result: { create: { 'spec.selectors[0].cel.expression': "dyn(true)" } }
  a choice of attributes: { create: { 'spec.selectors[0].cel.expression': "true ? device.attributes['a.io'].a : device.attributes['a.io'].b" } }
  an optional attribute: { create: { 'spec.selectors[0].cel.expression': "device.attributes['a.io'].?fast.orValue(false)" } }
  a field of an attribute: { create: { 'spec.selectors[0].cel.expression': "device.attributes['a.io'].a.b" } }
  an unknown field: { create: { 'spec.selectors[0].cel.expression': "device.name == 'a'" } }
  an alpha field of the device: { create: { 'spec.selectors[0].cel.expression': "device.allowMultipleAllocations" } }
  an attribute without a domain: { create: { 'spec.selectors[0].cel.expression': "device.attributes['model'] == 'a'" } }
  a quantity with an operator: { create: { 'spec.selectors[0].cel.expression': "device.capacity['a.io'].memory >= quantity('1Gi')" } }
  a quantity and a string: { create: { 'spec.selectors[0].cel.expression': "device.capacity['a.io'].memory == '1Gi'" } }
  a quantity with a method: { create: { 'spec.selectors[0].cel.expression': "device.capacity['a.io'].memory.compareTo(quantity('1Gi')) >= 0" } }
  a version: { create: { 'spec.selectors[0].cel.expression': "device.attributes['a.io'].v.isGreaterThan(semver('1.0.0'))" } }
  a version with an operator: { create: { 'spec.selectors[0].cel.expression': "device.attributes['a.io'].v > semver('1.0.0')" } }
  a version and a string: { create: { 'spec.selectors[0].cel.expression': "device.attributes['a.io'].v.isGreaterThan('1.0.0')" } }
  a binding: { create: { 'spec.selectors[0].cel.expression': "cel.bind(a, device.attributes['a.io'], a.fast && a.model == 'b')" } }
  a binding without a name: { create: { 'spec.selectors[0].cel.expression': "cel.bind(1, 2, true)" } }
  a long expression: { create: { 'spec.selectors[0].cel.expression': "$repeat(a,10241)" } }
  two loops: { create: { 'spec.selectors[0].cel.expression': "device.attributes.all(a, device.attributes[a].all(b, b != ''))" } }
  three loops: { create: { 'spec.selectors[0].cel.expression': "device.attributes.all(a, device.attributes[a].all(b, device.capacity.all(c, true)))" } }
  four loops: { create: { 'spec.selectors[0].cel.expression': "device.attributes.all(a, device.attributes[a].all(b, device.capacity.all(c, device.capacity[c].all(d, true))))" } }
  a pattern: { create: { 'spec.selectors[0].cel.expression': "device.attributes['a.io'].model.lowerAscii().matches('^.*a100.*$')" } }
  a pattern in three loops: { create: { 'spec.selectors[0].cel.expression': "device.capacity.all(a, device.capacity.all(b, device.capacity.all(c, device.attributes['a.io'].model.matches('^(a100|h100|b200)-[0-9]+gb$'))))" } }
  a string of unknown size: { create: { 'spec.selectors[0].cel.expression': "string(device.attributes['a.io'].index).contains('1')" } }
  too many selectors: { create: { spec.selectors: [*selector, *selector, *selector, *selector, *selector, *selector, *selector, *selector, *selector, *selector, *selector, *selector, *selector, *selector, *selector, *selector, *selector, *selector, *selector, *selector, *selector, *selector, *selector, *selector, *selector, *selector, *selector, *selector, *selector, *selector, *selector, *selector, *selector] } }
  a short finalizer: { create: { metadata.finalizers: [short] } }
  update without a version: { update: { metadata.resourceVersion: null } }
  create by PUT: { request: PUT $object, create: {} }
  delete: { request: DELETE $object }
