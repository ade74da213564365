manifest:
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: web }
  spec:
    selector: { matchLabels: { app: web } }
    template: { metadata: { labels: { app: web } }, spec: { containers: [{ name: web, image: nginx, ports: [{ containerPort: 80 }] }] } }
vary: []
cases:
  a flat selector: { create: { spec.selector: { app: web } } }
  restart never: { create: { spec.template.spec.restartPolicy: Never } }
  a deadline: { create: { spec.template.spec.activeDeadlineSeconds: 5 } }
  surge as text: { create: { spec.strategy.rollingUpdate: { maxSurge: '1' } } }
  no room to roll: { create: { spec.strategy.rollingUpdate: { maxSurge: 0%, maxUnavailable: 0 } } }
  slow to be ready: { create: { spec.minReadySeconds: 600 } }
  a number as label: { create: { spec.template.metadata.labels.version: 1.0 } }
  limits only: { create: { 'spec.template.spec.containers[0].resources.limits': { cpu: 1000m, memory: 1024Mi } } }
  host network: { create: { spec.template.spec.hostNetwork: true } }
  a space after the image: { create: { 'spec.template.spec.containers[0].image': 'nginx ' } }
  a name in the template: { create: { spec.template.metadata.name: Not_Valid } }
  patch to recreate: { request: PATCH $object, body: { spec: { strategy: { type: Recreate } } }, headers: &smp { content-type: application/strategic-merge-patch+json } }
  retain keys: { request: PATCH $object, body: { spec: { strategy: { $retainKeys: [type], type: Recreate } } }, headers: *smp }
  delete the only container: { request: PATCH $object, body: { spec: { template: { spec: { containers: [{ name: web, $patch: delete }] } } } }, headers: *smp }
  add a container and a port: { request: PATCH $object, body: { spec: { template: { spec: { containers: [{ name: log, image: busybox }, { name: web, ports: [{ containerPort: 443 }] }] } } } }, headers: *smp }
  patch the selector: { request: PATCH $object, body: { spec: { selector: { matchLabels: { v: a } }, template: { metadata: { labels: { v: a } } } } }, headers: *smp }
  patch at the wrong depth: { request: PATCH $object, body: { spec: { containers: [{ name: web, image: httpd }] } }, headers: *smp }
  no replicas: { given: { spec.replicas: 3 }, request: PATCH $object, body: { spec: { replicas: null } }, headers: *smp }
  append to no list: { request: PATCH $object, body: [{ op: add, path: /spec/template/spec/containers/0/env/-, value: { name: A } }], headers: &json { content-type: application/json-patch+json } }
  replace what is not there: { request: PATCH $object, body: [{ op: replace, path: /spec/paused, value: true }], headers: *json }
  add below an empty struct: { request: PATCH $object, body: [{ op: add, path: /spec/template/spec/containers/0/resources/limits, value: { cpu: 1 } }], headers: *json }
  remove the last by minus one: { request: PATCH $object, body: [{ op: remove, path: /spec/template/spec/containers/0/ports/-1 }], headers: *json }
  scale to none: { request: PATCH $object/scale, body: { spec: { replicas: 0 } } }
  scale by JSON patch: { request: PATCH $object/scale, body: [{ op: replace, path: /spec/replicas, value: 4 }], headers: *json }
  scale by text: { request: PUT $object/scale, body: { apiVersion: autoscaling/v1, kind: Scale, metadata: { name: web }, spec: { replicas: '3' } } }
  scale dry: { before: [{ request: PATCH $object/scale, query: dryRun=All, body: { spec: { replicas: 7 } } }], request: GET $object/scale }
  more ready than there are: { request: PATCH $object/status, body: { status: { replicas: 1, readyReplicas: 2 } } }
  an old version: { create: { apiVersion: extensions/v1beta1 } }
  a small kind: { create: { kind: deployment } }
  delete in the foreground: { request: DELETE $object, query: propagationPolicy=Foreground }
  add at minus one: { request: PATCH $object, body: [{ op: add, path: /spec/template/spec/containers/-1, value: { name: b, image: b } }], headers: *json }
  replace at minus one: { request: PATCH $object, body: [{ op: replace, path: /spec/template/spec/containers/-1, value: { name: b, image: b } }], headers: *json }
  replace below minus one: { request: PATCH $object, body: [{ op: replace, path: /spec/template/spec/containers/-1/image, value: 'b:1' }], headers: *json }
  remove before the start: { request: PATCH $object, body: [{ op: remove, path: /spec/template/spec/containers/0/ports/-2 }], headers: *json }
