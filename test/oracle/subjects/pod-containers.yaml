manifest:
  apiVersion: v1
  kind: Pod
  metadata: { name: web }
  spec:
    automountServiceAccountToken: false
    containers:
      - name: web
        image: 'nginx:1.27'
        imagePullPolicy: Always
        command: [nginx]
        terminationMessagePolicy: FallbackToLogsOnError
        ports: [{ name: http, containerPort: 80, hostPort: 8080, protocol: TCP }]
        env:
          - { name: MODE, value: fast }
          - { name: POD, valueFrom: { fieldRef: { apiVersion: v1, fieldPath: metadata.name } } }
          - { name: CPU, valueFrom: { resourceFieldRef: { resource: limits.cpu, divisor: 1m } } }
          - { name: COLOR, valueFrom: { configMapKeyRef: { name: settings, key: color } } }
          - { name: WORD, valueFrom: { secretKeyRef: { name: login, key: word } } }
        envFrom:
          - { prefix: APP_, configMapRef: { name: settings } }
          - { secretRef: { name: login } }
        resources: { requests: { cpu: 100m }, limits: { cpu: '1', memory: 64Mi } }
        securityContext:
          runAsUser: 1000
          runAsGroup: 1000
          allowPrivilegeEscalation: false
          privileged: false
          capabilities: { drop: [ALL] }
          seccompProfile: { type: RuntimeDefault }
          appArmorProfile: { type: RuntimeDefault }
vary: [spec.containers]
cases:
  a name twice: { create: { 'spec.containers[1]': { name: web, image: redis } } }
  a port name twice: { create: { 'spec.containers[0].ports[1]': { name: http, containerPort: 81 } } }
  a port twice: { create: { 'spec.containers[0].ports': [{ containerPort: 80 }, { containerPort: 80 }] } }
  a port in two containers: { create: { 'spec.containers[1]': { name: db, image: redis, ports: [{ name: http, containerPort: 80 }] } } }
  a port of the node twice: { create: { 'spec.containers[1]': { name: db, image: redis, ports: [{ containerPort: 81, hostPort: 8080 }] } } }
  a policy to restart: { create: { 'spec.containers[0].restartPolicy': Always } }
  an image with a space: { create: { 'spec.containers[0].image': ' nginx' } }
  an image with capitals: { create: { 'spec.containers[0].image': Nginx, 'spec.containers[0].imagePullPolicy': null } }
  the latest image by digest: { create: { 'spec.containers[0].image': 'nginx:latest@sha256:0000000000000000000000000000000000000000000000000000000000000000', 'spec.containers[0].imagePullPolicy': null } }
  a variable twice: { create: { 'spec.containers[0].env[5]': { name: MODE, value: slow } } }
  a variable that grows: { create: { 'spec.containers[0].env[5]': { name: MODE, value: $(MODE)er } } }
  a name with an equals sign: { create: { 'spec.containers[0].env[0].name': A=B, 'spec.containers[0].envFrom[0].prefix': A= } }
  a value and a source: { create: { 'spec.containers[0].env[1].value': a } }
  two sources: { create: { 'spec.containers[0].env[1].valueFrom.secretKeyRef': { name: a, key: b } } }
  two whole sources: { create: { 'spec.containers[0].envFrom[0].secretRef.name': a } }
  all labels: { create: { 'spec.containers[0].env[1].valueFrom.fieldRef.fieldPath': metadata.labels } }
  one label: { create: { 'spec.containers[0].env[1].valueFrom.fieldRef.fieldPath': "metadata.labels['app']" } }
  a wrong label: { create: { 'spec.containers[0].env[1].valueFrom.fieldRef.fieldPath': "metadata.labels['a b']" } }
  a part of the name: { create: { 'spec.containers[0].env[1].valueFrom.fieldRef.fieldPath': "metadata.name['a']" } }
  the phase: { create: { 'spec.containers[0].env[1].valueFrom.fieldRef.fieldPath': status.phase } }
  the addresses of the node: { create: { 'spec.containers[0].env[1].valueFrom.fieldRef.fieldPath': status.hostIPs } }
  cores in megabytes: { create: { 'spec.containers[0].env[2].valueFrom.resourceFieldRef.divisor': 1Mi } }
  memory in thousandths: { create: { 'spec.containers[0].env[2].valueFrom.resourceFieldRef.resource': requests.memory } }
  more than the limit: { create: { 'spec.containers[0].resources.requests.memory': 1Gi } }
  a part of a byte: { create: { 'spec.containers[0].resources.limits.memory': 100m } }
  an unknown resource: { create: { 'spec.containers[0].resources.requests.gpu': '1' } }
  a resource of claims: { create: { 'spec.containers[0].resources.requests.storage': 1Gi } }
  a device: { create: { 'spec.containers[0].resources.limits["example.com/gpu"]': '1' } }
  half a device: { create: { 'spec.containers[0].resources.limits["example.com/gpu"]': 500m } }
  a device without a limit: { create: { 'spec.containers[0].resources.requests["example.com/gpu"]': '1' } }
  fewer devices than the limit: { create: { 'spec.containers[0].resources': { requests: { example.com/gpu: '1' }, limits: { example.com/gpu: '2' } } } }
  only huge pages: { create: { 'spec.containers[0].resources': { limits: { hugepages-2Mi: 4Mi } } } }
  half a huge page: { create: { 'spec.containers[0].resources.limits.hugepages-2Mi': 3Mi } }
  the administrator without escalation: { create: { 'spec.containers[0].securityContext.capabilities.add': [CAP_SYS_ADMIN] } }
  a guest from the start: { create: { spec.ephemeralContainers: [{ name: debug, image: busybox }] } }
  a guest by the wrong way: { update: { spec.ephemeralContainers: [{ name: debug, image: busybox }] } }
  a guest: { subresource: ephemeralcontainers, update: { spec.ephemeralContainers: [{ name: debug, image: busybox, targetContainerName: web }] } }
  a guest and another image: { subresource: ephemeralcontainers, update: { 'spec.containers[0].image': redis, spec.ephemeralContainers: [{ name: debug, image: busybox }] } }
  a guest of nobody: { subresource: ephemeralcontainers, update: { spec.ephemeralContainers: [{ name: web, targetContainerName: db }] } }
  a guest that wants too much: { subresource: ephemeralcontainers, update: { spec.ephemeralContainers: [{ name: debug, image: busybox, ports: [{ containerPort: 1 }], resources: { limits: { cpu: '1' } }, livenessProbe: { exec: { command: [a] } } }] } }
  a guest that leaves:
    before: [&guest { subresource: ephemeralcontainers, update: { spec.ephemeralContainers: [{ name: debug, image: busybox }] } }]
    subresource: ephemeralcontainers
    update: { spec.ephemeralContainers: null }
  a guest that changes:
    before: [*guest]
    subresource: ephemeralcontainers
    update: { 'spec.ephemeralContainers[0].image': redis }
