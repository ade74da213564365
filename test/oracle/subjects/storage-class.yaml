manifest:
  apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata: { name: sample-class }
  provisioner: example.com/disks
  parameters: { type: ssd }
  reclaimPolicy: Retain
  allowVolumeExpansion: true
  mountOptions: [hard]
  volumeBindingMode: WaitForFirstConsumer
  allowedTopologies: [{ matchLabelExpressions: [{ key: zone, values: [a] }] }]
cases:
  recycled: { create: { reclaimPolicy: Recycle } }
  at once: { update: { volumeBindingMode: Immediate } }
  a zone twice: { create: { 'allowedTopologies[0].matchLabelExpressions[0].values': [a, a] } }
  a term twice: { create: { 'allowedTopologies[1]': { matchLabelExpressions: [{ key: zone, values: [a] }] } } }
