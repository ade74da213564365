needs:
  - apiVersion: v1
    kind: LimitRange
    metadata: { name: sizes }
    spec: { limits: [{ type: Container, max: { cpu: '1' } }, { type: Pod, max: { memory: 1Gi } }] }
settleSeconds: 1
manifest:
  apiVersion: v1
  kind: Pod
  metadata: { name: web }
  spec:
    automountServiceAccountToken: false
    containers: [{ name: web, image: nginx, resources: { requests: { cpu: 100m, memory: 64Mi }, limits: { cpu: 500m, memory: 128Mi } } }]
vary: []
cases:
  within the range: { subresource: resize, update: { 'spec.containers[0].resources.limits.cpu': '1' } }
  above a container's maximum: { subresource: resize, update: { 'spec.containers[0].resources.limits.cpu': '2' } }
  above a Pod's maximum: { subresource: resize, update: { 'spec.containers[0].resources.limits.memory': 2Gi } }
  back to the default: { subresource: resize, update: { 'spec.containers[0].resources.limits.cpu': null } }
  a Pod-level limit above the maximum: { create: { spec.resources: { limits: { memory: 2Gi } } } }
  only a Pod-level limit: { create: { spec.resources: { limits: { memory: 1Gi } }, 'spec.containers[0].resources': null } }
