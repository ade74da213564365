manifest:
  apiVersion: v1
  kind: LimitRange
  metadata: { name: web }
  spec:
    limits:
      - type: Container
        min: { cpu: 100m }
        defaultRequest: { cpu: 200m }
        default: { cpu: 500m }
        max: { cpu: '1' }
        maxLimitRequestRatio: { cpu: '4' }
      - { type: PersistentVolumeClaim, max: { storage: 1Gi } }
cases:
  min above max: { create: { 'spec.limits[0].min.cpu': '2' } }
  default above max: { create: { 'spec.limits[0].default.cpu': '2' } }
  request above max: { create: { 'spec.limits[0].defaultRequest.cpu': '2' } }
  a small ratio: { create: { 'spec.limits[0].maxLimitRequestRatio.cpu': 500m } }
  a large ratio: { create: { 'spec.limits[0].maxLimitRequestRatio.cpu': '20' } }
  defaults for Pods: { create: { 'spec.limits[0].type': Pod } }
  a type twice: { create: { 'spec.limits[1]': { type: Container } } }
  an unknown resource: { create: { 'spec.limits[0].min.ram': 1Gi } }
  a device: { create: { 'spec.limits[0].default["example.com/gpu"]': '2', 'spec.limits[0].defaultRequest["example.com/gpu"]': '1' } }
