manifest: { apiVersion: v1, kind: Pod, metadata: { name: web, labels: { app: web } }, spec: { containers: [{ name: web, image: nginx }] } }
vary: []
cases:
  limits only: { create: { 'spec.containers[0].resources.limits': { cpu: 0.5, memory: 0.5Gi } } }
  memory in millibytes: { create: { 'spec.containers[0].resources.requests': { memory: 128m } } }
  memory in MB: { create: { 'spec.containers[0].resources.requests': { memory: 128MB } } }
  a tiny cpu: { create: { 'spec.containers[0].resources.requests': { cpu: '0.0001', memory: 1e9 } } }
  request over limit: { create: { 'spec.containers[0].resources': { requests: { memory: 1Gi }, limits: { memory: 1000M } } } }
  half a gpu: { create: { 'spec.containers[0].resources.limits': { nvidia.com/gpu: 500m } } }
  a number in env: { create: { 'spec.containers[0].env': [{ name: PORT, value: 80 }] } }
  env twice: { create: { 'spec.containers[0].env': [{ name: A, value: a }, { name: A, value: b }] } }
  a command as text: { create: { 'spec.containers[0].command': sleep 10 } }
  an old node label: { create: { spec.nodeSelector: { beta.kubernetes.io/os: linux } } }
  the old account field: { create: { spec.serviceAccount: default } }
  no such account: { create: { spec.serviceAccountName: nobody } }
  no such priority: { create: { spec.priorityClassName: high } }
  a priority by hand: { create: { spec.priority: 10 } }
  no such runtime: { create: { spec.runtimeClassName: gvisor } }
  capabilities of the Pod: { create: { spec.securityContext: { capabilities: { add: [NET_ADMIN] } } }, query: fieldValidation=Strict }
  a volume of no kind: { create: { spec.volumes: [{ name: data }], 'spec.containers[0].volumeMounts': [{ name: data, mountPath: data }] } }
  a decimal mode: { create: { spec.volumes: [{ name: s, secret: { secretName: s, defaultMode: 644 } }] } }
  a space after the image: { create: { 'spec.containers[0].image': 'nginx ' } }
  an image in capitals: { create: { 'spec.containers[0].image': 'Nginx:latest' } }
  a registry with a port: { create: { 'spec.containers[0].image': 'registry:5000/web' } }
  a quoted probe port: { create: { 'spec.containers[0].livenessProbe': { httpGet: { port: '80' } } } }
  tolerate all: { create: { spec.tolerations: [{ operator: Exists }] } }
  old seccomp: { create: { metadata.annotations: { seccomp.security.alpha.kubernetes.io/pod: runtime/default } } }
  a name with dots: { create: { metadata.name: web.v1 } }
  a negative grace: { create: { spec.terminationGracePeriodSeconds: -5 } }
  merge loses the image: { request: PATCH $object, body: { spec: { containers: [{ name: web }] } }, headers: { content-type: application/merge-patch+json } }
  patch another container: { request: PATCH $object, body: { spec: { containers: [{ name: nginx, image: nginx }] } }, headers: &smp { content-type: application/strategic-merge-patch+json } }
  patch without a name: { request: PATCH $object, body: { spec: { containers: [{ image: httpd }] } }, headers: *smp }
  patch the status at the object: { request: PATCH $object, body: { status: { phase: Running } }, headers: *smp }
  patch labels at the status: { request: PATCH $object/status, body: { metadata: { labels: { a: b } }, status: { conditions: [{ type: example.com/ok, status: 'True' }] } }, headers: *smp }
  scale a Pod: { request: GET $object/scale }
  log of another container: { request: GET $object/log, query: container=other }
  log with a negative tail: { request: GET $object/log, query: tailLines=-1 }
  select by image: { request: GET $collection, query: fieldSelector=spec.image%3Dnginx }
  log of no bytes and no time: { request: GET $object/log, query: limitBytes=0&sinceSeconds=0 }
  log since two times: { request: GET $object/log, query: 'sinceSeconds=5&sinceTime=2020-01-01T00:00:00Z' }
