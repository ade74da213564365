manifest:
  apiVersion: storage.k8s.io/v1
  kind: CSIStorageCapacity
  metadata: { name: room }
  storageClassName: fast
  capacity: 1Gi
  nodeTopology: { matchLabels: { zone: a } }
cases:
  less than no room: { create: { capacity: -1Gi } }
