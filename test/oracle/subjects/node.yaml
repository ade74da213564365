manifest:
  apiVersion: v1
  kind: Node
  metadata: { name: sample-node }
  spec:
    podCIDR: 10.244.7.0/24
    providerID: sample://node
    unschedulable: true
    taints: [{ key: dedicated, value: db, effect: NoSchedule }]
status:
  capacity: { cpu: '4', pods: '110' }
  allocatable: { cpu: '3' }
  addresses: [{ type: InternalIP, address: 192.168.0.7 }]
cases:
  a taint twice: { create: { 'spec.taints[1]': { key: dedicated, effect: NoSchedule } } }
  not ready already: { create: { 'spec.taints[1]': { key: node.kubernetes.io/not-ready, effect: NoSchedule } } }
  two ranges of a family: { create: { spec.podCIDRs: [10.244.7.0/24, 10.244.8.0/24] } }
  another range: { update: { spec.podCIDR: 10.244.8.0/24, spec.podCIDRs: [10.244.8.0/24] } }
  half a Pod: { status: { status.capacity.pods: 500m } }
  an address twice: { status: { 'status.addresses[1]': { type: InternalIP, address: 192.168.0.7 } } }
  swap and features: { status: { status.nodeInfo.swap.capacity: 1024, status.features.supplementalGroupsPolicy: true } }
