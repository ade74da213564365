manifest:
  apiVersion: storage.k8s.io/v1
  kind: CSINode
  metadata: { name: sample-csi-node }
  spec:
    drivers: [{ name: disk.example.com, nodeID: one, topologyKeys: [zone], allocatable: { count: 3 } }]
cases:
  a driver twice: { create: { 'spec.drivers[1]': { name: disk.example.com, nodeID: two } } }
