# The goal has its own driver, so it neither needs nor takes the learner's GPUs.
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata: { name: gpu.darkroom.example }
spec:
  selectors:
    - cel: { expression: "device.driver == 'gpu.darkroom.example'" }
---
apiVersion: resource.k8s.io/v1
kind: ResourceSlice
metadata: { name: darkroom }
spec:
  driver: gpu.darkroom.example
  pool: { name: darkroom, generation: 1, resourceSliceCount: 1 }
  allNodes: true
  devices:
    - { name: gpu-0, capacity: { memory: { value: 16Gi } } }
    - { name: gpu-1, capacity: { memory: { value: 16Gi } } }
