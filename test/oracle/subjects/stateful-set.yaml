manifest:
  apiVersion: apps/v1
  kind: StatefulSet
  metadata: { name: web }
  spec:
    replicas: 2
    serviceName: web
    minReadySeconds: 5
    revisionHistoryLimit: 3
    podManagementPolicy: Parallel
    ordinals: { start: 1 }
    updateStrategy: { type: RollingUpdate, rollingUpdate: { partition: 1 } }
    persistentVolumeClaimRetentionPolicy: { whenDeleted: Delete, whenScaled: Retain }
    volumeClaimTemplates:
      - metadata: { name: data }
        spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
    selector: { matchLabels: { app: web } }
    template: { metadata: { labels: { app: web } }, spec: { containers: [{ name: web, image: 'nginx:1.27' }] } }
status: { replicas: 2, readyReplicas: 2, currentReplicas: 1, updatedReplicas: 1, availableReplicas: 1 }
skip: [spec.template.spec]
cases:
  selector by expression: { create: { spec.selector: { matchExpressions: [{ key: app, operator: In, values: [web] }] } } }
  selector with Equals: { create: { spec.selector: { matchExpressions: [{ key: app, operator: Equals, values: [web] }] } } }
  Pods that end: { create: { spec.template.spec.restartPolicy: Never } }
  Pods with a deadline: { create: { spec.template.spec.activeDeadlineSeconds: 5 } }
  Pods without an image: { create: { 'spec.template.spec.containers[0].image': null } }
  a name with a dot: { create: { metadata.name: web.shop } }
  read the scale: { request: GET $object/scale }
  scale up: { request: PATCH $object/scale, body: { spec: { replicas: 5 } } }
  scale below zero: { request: PATCH $object/scale, body: { spec: { replicas: -1 } } }
  OnDelete with a partition: { create: { spec.updateStrategy.type: OnDelete } }
  several Pods at once: { create: { spec.updateStrategy.rollingUpdate.maxUnavailable: 2 } }
  several Pods at once from now on: { update: { spec.updateStrategy.rollingUpdate.maxUnavailable: 2 } }
  a mount of a claim: { create: { 'spec.template.spec.containers[0].volumeMounts': [{ name: data, mountPath: /data }] } }
  a mount of nothing: { create: { 'spec.template.spec.containers[0].volumeMounts': [{ name: other, mountPath: /data }] } }
  a larger claim: { update: { 'spec.volumeClaimTemplates[0].spec.resources.requests.storage': 2Gi } }
