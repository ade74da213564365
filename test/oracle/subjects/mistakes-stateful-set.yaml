manifest:
  apiVersion: apps/v1
  kind: StatefulSet
  metadata: { name: db }
  spec:
    serviceName: db
    selector: { matchLabels: { app: db } }
    template: { metadata: { labels: { app: db } }, spec: { containers: [{ name: db, image: redis, volumeMounts: [{ name: data, mountPath: /data }] }] } }
    volumeClaimTemplates: [{ metadata: { name: data }, spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } } }]
vary: []
cases:
  grow the claim: { update: { 'spec.volumeClaimTemplates[0].spec.resources.requests.storage': 2Gi } }
  the same size in other units: { update: { 'spec.volumeClaimTemplates[0].spec.resources.requests.storage': '1073741824' }, ignore: [metadata.generation] }
  replace by the manifest: { request: PUT $object, create: { spec.replicas: 2 } }
  a mount of no claim: { create: { 'spec.volumeClaimTemplates[0].metadata.name': other } }
  recreate: { create: { spec.updateStrategy.type: Recreate } }
  patch to OnDelete: { request: PATCH $object, body: { spec: { updateStrategy: { type: OnDelete } } } }
  only the type of update: { create: { spec.updateStrategy.type: RollingUpdate } }
