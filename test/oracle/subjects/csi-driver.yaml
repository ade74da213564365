manifest:
  apiVersion: storage.k8s.io/v1
  kind: CSIDriver
  metadata: { name: sample-driver.example.com }
  spec:
    attachRequired: false
    podInfoOnMount: true
    fsGroupPolicy: File
    volumeLifecycleModes: [Ephemeral]
    tokenRequests: [{ audience: vault, expirationSeconds: 3600 }]
cases:
  an audience twice: { create: { 'spec.tokenRequests[1]': { audience: vault } } }
  a feature that is off: { create: { spec.nodeAllocatableUpdatePeriodSeconds: 60 } }
