manifest:
  apiVersion: apps/v1
  kind: DaemonSet
  metadata: { name: web }
  spec:
    minReadySeconds: 5
    revisionHistoryLimit: 3
    updateStrategy: { type: RollingUpdate, rollingUpdate: { maxSurge: 0, maxUnavailable: 25% } }
    selector: { matchLabels: { app: web } }
    template: { metadata: { labels: { app: web } }, spec: { containers: [{ name: web, image: 'nginx:1.27' }] } }
status: { currentNumberScheduled: 1, numberMisscheduled: 1, desiredNumberScheduled: 1, numberReady: 1, numberAvailable: 1 }
skip: [spec.template.spec]
cases:
  selector by expression: { create: { spec.selector: { matchExpressions: [{ key: app, operator: In, values: [web] }] } } }
  selector with Equals: { create: { spec.selector: { matchExpressions: [{ key: app, operator: Equals, values: [web] }] } } }
  Pods that end: { create: { spec.template.spec.restartPolicy: Never } }
  Pods with a deadline: { create: { spec.template.spec.activeDeadlineSeconds: 5 } }
  Pods without an image: { create: { 'spec.template.spec.containers[0].image': null } }
  a name with a dot: { create: { metadata.name: web.shop } }
  OnDelete: { create: { spec.updateStrategy: { type: OnDelete } } }
  Recreate: { create: { spec.updateStrategy: { type: Recreate } } }
  surge alone: { create: { spec.updateStrategy.rollingUpdate: { maxSurge: 200%, maxUnavailable: 0 } } }
  no leeway: { create: { spec.updateStrategy.rollingUpdate.maxUnavailable: 0 } }
  a new image: { update: { 'spec.template.spec.containers[0].image': 'nginx:1.28' } }
