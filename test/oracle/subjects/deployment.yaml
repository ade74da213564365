manifest:
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: web }
  spec:
    replicas: 2
    minReadySeconds: 5
    revisionHistoryLimit: 3
    progressDeadlineSeconds: 60
    paused: true
    strategy: { type: RollingUpdate, rollingUpdate: { maxSurge: 1, maxUnavailable: 25% } }
    selector: { matchLabels: { app: web } }
    template: { metadata: { labels: { app: web } }, spec: { containers: [{ name: web, image: 'nginx:1.27' }] } }
status: { observedGeneration: 1, replicas: 2, updatedReplicas: 2, readyReplicas: 2, availableReplicas: 1, unavailableReplicas: 1, collisionCount: 1 }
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
  scale by expression: { given: { spec.selector.matchExpressions: [{ key: a, operator: DoesNotExist }, { key: app, operator: In, values: [web, db] }] }, request: GET $object/scale }
  Recreate with leeway: { create: { spec.strategy.type: Recreate } }
  no leeway: { create: { spec.strategy.rollingUpdate: { maxSurge: 0%, maxUnavailable: 0 } } }
  a large surge: { create: { spec.strategy.rollingUpdate.maxSurge: 200% } }
  more than all unavailable: { create: { spec.strategy.rollingUpdate.maxUnavailable: 200% } }
  a number in quotes: { create: { spec.strategy.rollingUpdate.maxUnavailable: '1' } }
  fewer collisions: { givenStatus: { status.collisionCount: 3 }, status: { status.collisionCount: 2 } }
  a feature that is off: { status: { status.terminatingReplicas: 1 } }
