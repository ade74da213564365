manifest:
  apiVersion: v1
  kind: Pod
  metadata: { name: web }
  spec:
    automountServiceAccountToken: false
    initContainers:
      - { name: setup, image: busybox, resources: { requests: { cpu: 100m } } }
      - { name: proxy, image: busybox, restartPolicy: Always, resources: { requests: { cpu: 100m }, limits: { cpu: 200m } } }
    containers:
      - &web { name: web, image: nginx, resources: { requests: { cpu: 100m, memory: 64Mi }, limits: { cpu: 500m, memory: 128Mi } } }
      - &logs { name: logs, image: busybox }
vary: []
cases:
  read: { request: GET $object/resize }
  delete: { request: DELETE $object/resize }
  more CPU: { subresource: resize, update: &more { 'spec.containers[0].resources.requests.cpu': 200m } }
  more CPU without the subresource: { update: *more }
  a lower memory limit: { subresource: resize, update: { 'spec.containers[0].resources.limits.memory': 100Mi } }
  a request above the limit: { subresource: resize, update: { 'spec.containers[0].resources.requests.cpu': '1' } }
  a first limit: { subresource: resize, update: { 'spec.containers[1].resources': { limits: { memory: 64Mi } } } }
  no limit: { subresource: resize, update: { 'spec.containers[0].resources.limits.cpu': null } }
  no request: { subresource: resize, update: { 'spec.containers[0].resources.requests.cpu': null } }
  no resources: { subresource: resize, update: { 'spec.containers[0].resources': null } }
  storage: { subresource: resize, update: { 'spec.containers[0].resources.requests.ephemeral-storage': 1Gi } }
  other fields: { subresource: resize, update: { 'spec.containers[0].image': redis, metadata.labels: { a: b } } }
  a sidecar: { subresource: resize, update: { 'spec.initContainers[1].resources.requests.cpu': 200m } }
  a sidecar without resources: { subresource: resize, update: { 'spec.initContainers[1].resources': null } }
  a sidecar's storage: { subresource: resize, update: { 'spec.initContainers[1].resources.requests.ephemeral-storage': 1Gi } }
  an init container: { subresource: resize, update: { 'spec.initContainers[0].resources.requests.cpu': 200m } }
  an init container without resources: { subresource: resize, update: { 'spec.initContainers[0].resources': null } }
  a policy: { subresource: resize, update: { 'spec.containers[0].resizePolicy': &policy [{ resourceName: memory, restartPolicy: RestartContainer }] } }
  a sidecar's policy: { subresource: resize, update: { 'spec.initContainers[1].resizePolicy': *policy } }
  an init container's policy: { subresource: resize, update: { 'spec.initContainers[0].resizePolicy': [{ resourceName: cpu, restartPolicy: NotRequired }] } }
  fewer containers: { subresource: resize, update: { spec.containers: [*web] } }
  no init containers: { subresource: resize, update: { spec.initContainers: null } }
  reordered containers: { subresource: resize, update: { spec.containers: [*logs, *web] } }
  a renamed sidecar: { subresource: resize, update: { 'spec.initContainers[1].name': other } }
  new Pod-level resources: { subresource: resize, update: { spec.resources: { limits: { cpu: '2' } } } }
  Pod-level resources: { given: { spec.resources: { limits: { cpu: '2' } } }, subresource: resize, update: *more }
  Windows: { given: { spec.os: { name: windows } }, subresource: resize, update: *more }
  a static Pod: { given: { spec.nodeName: node-9, metadata.annotations: { kubernetes.io/config.mirror: a } }, subresource: resize, update: *more }
  another QoS class:
    given: { spec.initContainers: null, spec.containers: [*logs] }
    subresource: resize
    update: { 'spec.containers[0].resources': { requests: { cpu: 100m } } }
  a kubelet that reports no resources:
    before: [{ status: { status.containerStatuses: [{ name: web, image: nginx, imageID: nginx, ready: true, restartCount: 0, state: { running: {} } }] } }]
    subresource: resize
    update: *more
  a patch:
    request: PATCH $object/resize
    query: dryRun=All
    headers: &strategic { content-type: application/strategic-merge-patch+json }
    body: { spec: { containers: [{ name: web, resources: { limits: { cpu: '0.8' } } }] } }
  a patch for an unknown container:
    request: PATCH $object/resize
    headers: *strategic
    body: { spec: { containers: [{ name: other, resources: { limits: { cpu: '1' } } }] } }
  a merge patch:
    request: PATCH $object/resize
    query: dryRun=All
    headers: { content-type: application/merge-patch+json }
    body: { spec: { containers: [{ name: web, resources: { limits: { cpu: '1', memory: 1Gi } } }, { name: logs }] } }
