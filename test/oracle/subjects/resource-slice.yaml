manifest:
  apiVersion: resource.k8s.io/v1
  kind: ResourceSlice
  metadata: { name: sample-slice }
  spec:
    driver: gpu.example.com
    pool: { name: rack/node-1, generation: 1, resourceSliceCount: 1 }
    nodeName: node-1
    devices:
      - name: gpu-0
        attributes: { index: { int: 0 }, fast: { bool: false }, example.com/model: { string: big }, release: { version: 1.0.0-rc.1+a } }
        capacity: { memory: { value: 80Gi } }
cases:
  all nodes: { create: { spec.nodeName: null, spec.allNodes: true } }
  not all nodes: { create: { spec.allNodes: false } }
  one node and all nodes: { create: { spec.allNodes: true } }
  a node selector: { create: { spec.nodeName: null, spec.nodeSelector.nodeSelectorTerms: [&term { matchExpressions: [{ key: a, operator: Exists }] }] } }
  a node selector with two terms: { create: { spec.nodeName: null, spec.nodeSelector.nodeSelectorTerms: [*term, *term] } }
  an empty node selector: { create: { spec.nodeName: null, spec.nodeSelector: {} } }
  an invalid node selector: { create: { spec.nodeName: null, spec.nodeSelector.nodeSelectorTerms: [{ matchExpressions: [{ key: a, operator: In, values: [b c] }] }] } }
  an attribute that is null: { create: { 'spec.devices[0].attributes.index': $null, 'spec.devices[1]': $null } }
  an attribute without a type: { create: { 'spec.devices[0].attributes.index': 1 } }
  a device twice: { create: { 'spec.devices[1].name': gpu-0 } }
  an attribute with two values: { create: { 'spec.devices[0].attributes.index.string': a } }
  an attribute with a dash: { create: { 'spec.devices[0].attributes.numa-node.int': 1 } }
  an attribute with a long name: { create: { 'spec.devices[0].attributes': { '$repeat(a,120)': { int: 1 } } } }
  an attribute with an invalid domain: { create: { 'spec.devices[0].attributes': { a_b/c: { int: 1 } } } }
  an attribute with only a slash: { create: { 'spec.devices[0].attributes': { /: { int: 1 } } } }
  an attribute with two slashes: { create: { 'spec.devices[0].attributes': { a/b/c: { int: 1 } } } }
  a capacity with a dash: { create: { 'spec.devices[0].capacity.a-b.value': 1024Mi } }
  a capacity that is not canonical: { create: { 'spec.devices[0].capacity.memory.value': 1024Mi } }
  the layout of the beta version: { create: { 'spec.devices[0].basic': {} }, query: fieldValidation=Strict }
  alpha fields:
    create:
      spec.perDeviceNodeSelection: true
      spec.sharedCounters: [{ name: a }]
      spec.devices[0].capacity.memory.requestPolicy: { default: 1Gi }
      spec.devices[1]: { name: b, consumesCounters: [{ counterSet: a }], nodeName: a, nodeSelector: {}, allNodes: true, taints: [{ key: a }], bindsToNode: true, bindingConditions: [a], bindingFailureConditions: [b], allowMultipleAllocations: true }
  list by node and driver: { request: 'GET $collection?fieldSelector=spec.nodeName%3Dnode-1,spec.driver%3Dgpu.example.com', ignore: ['items[0].metadata'] }
  list by another node: { request: GET $collection?fieldSelector=spec.nodeName%3Dnode-2 }
  list by pool: { request: GET $collection?fieldSelector=spec.pool.name%3Da }
  too many attributes: { create: { 'spec.devices[0].attributes': { a0: &one { int: 1 }, a1: *one, a2: *one, a3: *one, a4: *one, a5: *one, a6: *one, a7: *one, a8: *one, a9: *one, a10: *one, a11: *one, a12: *one, a13: *one, a14: *one, a15: *one, a16: *one, a17: *one, a18: *one, a19: *one, a20: *one, a21: *one, a22: *one, a23: *one, a24: *one, a25: *one, a26: *one, a27: *one, a28: *one, a29: *one, a30: *one, a31: *one } } }
  a short finalizer: { create: { metadata.finalizers: [short] } }
  update without a version: { update: { metadata.resourceVersion: null } }
  create by PUT: { request: PUT $object, create: {} }
  delete: { request: DELETE $object }
