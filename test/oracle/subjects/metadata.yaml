manifest:
  apiVersion: v1
  kind: ConfigMap
  metadata:
    name: settings
    labels: { app: web, example.com/tier: front }
    annotations: { example.com/note: text }
    finalizers: [example.com/keep]
    ownerReferences:
      - apiVersion: apps/v1
        kind: Deployment
        name: web
        uid: 11111111-1111-4111-8111-111111111111
        controller: true
        blockOwnerDeletion: true
  data: { color: blue }
vary: [metadata]
cases:
  a generated name: { create: { metadata.name: null, metadata.generateName: generated- } }
  delete: { given: { metadata.finalizers: null }, request: DELETE $object }
