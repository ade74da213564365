manifest:
  apiVersion: apps/v1
  kind: ReplicaSet
  metadata: { name: web }
  spec:
    replicas: 2
    minReadySeconds: 5
    selector: { matchLabels: { app: web } }
    template: { metadata: { labels: { app: web } }, spec: { containers: [{ name: web, image: 'nginx:1.27' }] } }
status: { observedGeneration: 1, replicas: 2, fullyLabeledReplicas: 2, readyReplicas: 2, availableReplicas: 1 }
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
  a feature that is off: { status: { status.terminatingReplicas: 1 } }
