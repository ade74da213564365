# Pod-level resources, resize policies and resource claims.
manifest:
  apiVersion: v1
  kind: Pod
  metadata: { name: web }
  spec:
    automountServiceAccountToken: false
    resources: { requests: { cpu: 500m }, limits: { cpu: '1', memory: 128Mi } }
    resourceClaims:
      - { name: gpu, resourceClaimName: shared }
      - { name: nic, resourceClaimTemplateName: one-nic }
    containers:
      - name: web
        image: 'nginx:1.27'
        resizePolicy: [{ resourceName: memory, restartPolicy: RestartContainer }]
        resources: { requests: { cpu: 100m }, claims: [{ name: gpu, request: first }] }
status:
  qosClass: Burstable
  resourceClaimStatuses: [{ name: nic, resourceClaimName: web-nic }]
vary: [spec.resources, spec.resourceClaims, 'spec.containers[0].resizePolicy', 'spec.containers[0].resources.claims', status.resourceClaimStatuses]
cases:
  guaranteed: { create: { spec.resources.requests.cpu: '1' } }
  only limits: { create: { spec.resources.requests: null, 'spec.containers[0].resources': null } }
  only zeros: { create: { spec.resources: { requests: { cpu: '0' } }, 'spec.containers[0].resources': null } }
  a guaranteed container and no Pod resources: { create: { spec.resources: {}, 'spec.containers[0].resources': { limits: { cpu: '1', memory: 1Gi } } } }
  a guaranteed container and a Pod request: { create: { spec.resources: { requests: { cpu: '1' } }, 'spec.containers[0].resources': { limits: { cpu: '1', memory: 1Gi } } } }
  requests from all containers:
    create:
      spec.resources: { limits: { cpu: '4' } }
      spec.containers[1]: { name: db, image: redis, resources: { limits: { cpu: '1', memory: 1Gi, ephemeral-storage: 1Gi } } }
      spec.initContainers:
        - { name: proxy, image: envoy, restartPolicy: Always, resources: { requests: { cpu: 50m, memory: 512Mi } } }
        - { name: prepare, image: busybox, resources: { requests: { cpu: '2' } } }
  a decimal request from a container: { create: { 'spec.containers[0].resources.requests.memory': 64M } }
  a request above the limit: { create: { spec.resources.requests.cpu: '2' } }
  a negative request: { create: { spec.resources.requests.memory: '-1' } }
  a fraction of a byte: { create: { spec.resources.requests.memory: 100m } }
  less than a millicore: { create: { spec.resources.requests.cpu: '0.5001' } }
  containers that request more: { create: { 'spec.containers[1]': { name: db, image: redis, resources: { requests: { cpu: 450m } } } } }
  a container with a higher limit: { create: { 'spec.containers[0].resources.limits.cpu': '2' } }
  an init container with a higher limit: { create: { spec.initContainers: [{ name: prepare, image: busybox, resources: { requests: { cpu: 1m }, limits: { cpu: '2' } } }] } }
  storage: { create: { spec.resources.limits.ephemeral-storage: 1Gi } }
  a device: { create: { 'spec.resources.limits["example.com/gpu"]': '1' } }
  an unknown resource: { create: { spec.resources.requests.gpu: '1' } }
  claims of the Pod: { create: { spec.resources.claims: [{ name: gpu }] } }
  windows: { create: { spec.os.name: windows } }
  huge pages: { create: { spec.resources.limits.hugepages-2Mi: 4Mi } }
  only huge pages: { create: { spec.resources: { limits: { hugepages-2Mi: 4Mi } }, 'spec.containers[0].resources': null } }
  huge pages without a limit: { create: { spec.resources.requests.hugepages-2Mi: 4Mi } }
  huge pages of a container: { create: { 'spec.containers[0].resources.limits.hugepages-2Mi': 4Mi } }
  huge pages of a container without Pod limits: { create: { spec.resources.limits: null, 'spec.containers[0].resources.limits.hugepages-2Mi': 4Mi } }
  fewer huge pages in a container: { create: { spec.resources.limits.hugepages-2Mi: 8Mi, 'spec.containers[0].resources.limits.hugepages-2Mi': 4Mi } }
  more huge pages in a container: { create: { spec.resources.limits.hugepages-2Mi: 2Mi, 'spec.containers[0].resources.limits.hugepages-2Mi': 4Mi } }
  a resize policy twice: { create: { 'spec.containers[0].resizePolicy[1]': { resourceName: memory, restartPolicy: NotRequired } } }
  a restart in a Pod that never restarts: { create: { spec.restartPolicy: Never } }
  a resize policy of an init container: { create: { spec.initContainers: [{ name: prepare, image: busybox, resizePolicy: [{ resourceName: cpu, restartPolicy: RestartContainer }] }] } }
  a resize policy of an ephemeral container: { subresource: ephemeralcontainers, update: { spec.ephemeralContainers: [{ name: debug, image: busybox, resizePolicy: [{ resourceName: cpu, restartPolicy: NotRequired }] }] } }
  a claim name twice: { create: { 'spec.resourceClaims[1].name': gpu } }
  a claim and a template: { create: { 'spec.resourceClaims[0].resourceClaimTemplateName': one-gpu } }
  a claim used twice: { create: { 'spec.containers[0].resources.claims': [{ name: gpu }, { name: gpu }] } }
  a request used twice: { create: { 'spec.containers[0].resources.claims[1]': { name: gpu, request: first } } }
  two requests: { create: { 'spec.containers[0].resources.claims[1]': { name: gpu, request: second } } }
  a request and its claim: { create: { 'spec.containers[0].resources.claims[1]': { name: gpu } } }
  a claim and its request: { create: { 'spec.containers[0].resources.claims': [{ name: gpu }, { name: gpu, request: first }] } }
  a claim status twice: { status: { 'status.resourceClaimStatuses[1]': { name: nic } } }
