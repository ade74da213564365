manifest:
  apiVersion: resource.k8s.io/v1
  kind: ResourceClaim
  metadata: { name: gpus }
  spec:
    devices:
      requests:
        - { name: gpu, exactly: { deviceClassName: gpu.example.com, allocationMode: ExactCount, count: 2, adminAccess: false, selectors: [{ cel: { expression: 'true' } }] } }
        - { name: nic, firstAvailable: [{ name: fast, deviceClassName: nic.example.com, allocationMode: All }] }
      constraints: [{ requests: [gpu, nic/fast], matchAttribute: example.com/numaNode }]
      config: [{ requests: [nic], opaque: &opaque { driver: nic.example.com, parameters: {} } }]
status:
  allocation:
    devices:
      results: [{ request: gpu, driver: gpu.example.com, pool: node-1, device: gpu-0 }]
      config: [{ source: FromClaim, requests: [nic], opaque: *opaque }]
    nodeSelector: { nodeSelectorTerms: [{ matchFields: [{ key: metadata.name, operator: In, values: [node-1] }] }] }
  reservedFor: [&pod { resource: pods, name: train, uid: a }]
  devices:
    - &device
      driver: gpu.example.com
      pool: node-1
      device: gpu-0
      conditions: [&ready { type: Ready, status: 'True', reason: Prepared, message: ready, observedGeneration: 1, lastTransitionTime: '2024-06-01T00:00:00Z' }]
      data: {}
      networkData: { interfaceName: eth1, ips: [10.9.8.7/24], hardwareAddress: 'ea:9f:cb:40:b1:7b' }
skip: [status.allocation.nodeSelector.nodeSelectorTerms, 'spec.devices.config[0].opaque', 'status.allocation.devices.config[0].opaque']
cases:
  a request twice: { create: { 'spec.devices.requests[2]': { name: gpu, exactly: { deviceClassName: a } } } }
  a subrequest twice: { create: { 'spec.devices.requests[1].firstAvailable[1]': { name: fast, deviceClassName: a } } }
  too many subrequests: { create: { 'spec.devices.requests[1].firstAvailable': [&fast { name: fast, deviceClassName: a }, *fast, *fast, *fast, *fast, *fast, *fast, *fast, *fast] } }
  both kinds of request: { create: { 'spec.devices.requests[1].exactly.deviceClassName': A } }
  all devices with a count: { create: { 'spec.devices.requests[0].exactly.allocationMode': All } }
  the layout of the beta version: { create: { 'spec.devices.requests[0]': { name: gpu, deviceClassName: a } } }
  a constraint on a request twice: { create: { 'spec.devices.constraints[0].requests': [gpu, gpu] } }
  a constraint on unknown subrequests: { create: { 'spec.devices.constraints[0].requests': [nic/slow, gpu/A, a/b/c] } }
  a configuration without content: { create: { 'spec.devices.config[0].opaque': null } }
  alpha fields:
    create:
      spec.devices.requests[0].exactly: { deviceClassName: a, tolerations: [{ key: a }], capacity: { requests: { memory: 1Gi } } }
      spec.devices.requests[1].firstAvailable[0]: { name: fast, deviceClassName: a, tolerations: [{ key: a }], capacity: {} }
  invalid tolerations: { create: { 'spec.devices.requests[0].exactly.tolerations': [{ key: a b, operator: Exists, value: a, effect: b }, { operator: c }, { value: a b }] } }
  an alpha constraint: { create: { spec.devices.constraints: [{ distinctAttribute: example.com/a }] } }
  alpha fields in the status:
    status:
      status.allocation.allocationTimestamp: '2024-06-01T00:00:00Z'
      status.allocation.devices.results[1]: { request: nic/fast, driver: a, pool: a, device: a, tolerations: [{ key: a, operator: Exists }], bindingConditions: [a], bindingFailureConditions: [b], shareID: a, consumedCapacity: { a: '1' } }
      status.devices[0].shareID: a
  a status at once: { create: { status.reservedFor: [*pod] } }
  a label with the status: { status: { metadata.labels.a: b } }
  reserved twice: { status: { 'status.reservedFor[1]': *pod } }
  a device status twice: { status: { 'status.devices[1]': *device } }
  a condition twice: { status: { 'status.devices[0].conditions[1]': *ready } }
  unusual addresses: { status: { 'status.devices[0].networkData.ips': [10.9.8.7, 010.9.8.7/24, '2001:DB8::1/64', 1.2.3.4/8, 1.2.3.4/8] } }
  another allocation: { givenStatus: {}, status: { status.allocation.nodeSelector: null } }
  deallocated: { givenStatus: {}, status: { status.allocation: null, status.reservedFor: null } }
  allocated while it is deleted: { given: { metadata.finalizers: [example.com/a] }, before: [{ request: DELETE $object }], status: {} }
  apply a status:
    given: {}
    givenStatus: {}
    request: PATCH $object/status?fieldManager=driver
    headers: { content-type: application/apply-patch+yaml }
    create: { spec: null, status: { reservedFor: [{ resource: pods, name: serve, uid: b }], devices: [{ driver: gpu.example.com, pool: node-1, device: gpu-0, conditions: [{ <<: *ready, type: Healthy }] }] } }
  admin access in the status: { status: { 'status.allocation.devices.results[0].adminAccess': true } }
  a short finalizer: { create: { metadata.finalizers: [short] } }
  update without a version: { update: { metadata.resourceVersion: null } }
  create by PUT: { request: PUT $object, create: {} }
  delete: { request: DELETE $object }
  # This comes last, because the namespace keeps its label.
  admin access in a labeled namespace:
    before: [{ request: PATCH /api/v1/namespaces/$namespace, headers: { content-type: application/merge-patch+json }, body: { metadata: { labels: { resource.kubernetes.io/admin-access: 'true' } } } }]
    create: { 'spec.devices.requests[0].exactly.adminAccess': true }
