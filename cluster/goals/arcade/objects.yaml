# The goal has its own driver, so it neither needs nor takes the learner's GPUs.
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata: { name: gpu.arcade.example }
spec:
  selectors:
    - cel: { expression: "device.driver == 'gpu.arcade.example'" }
---
apiVersion: resource.k8s.io/v1
kind: ResourceSlice
metadata: { name: arcade }
spec:
  driver: gpu.arcade.example
  pool: { name: arcade, generation: 1, resourceSliceCount: 1 }
  allNodes: true
  devices:
    - { name: gpu-0, capacity: { memory: { value: 16Gi } } }
    - { name: gpu-1, capacity: { memory: { value: 40Gi } } }
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata: { name: graphics }
spec:
  devices:
    requests:
      - name: gpu
        exactly:
          deviceClassName: gpu.arcade.example
          selectors:
            - cel:
                expression: device.capacity['gpu.arcade.example'].memory.compareTo(quantity('40Gi')) > 0
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: simulator }
spec:
  replicas: 1
  selector: { matchLabels: { app: simulator } }
  template:
    metadata: { labels: { app: simulator } }
    spec:
      resourceClaims: [{ name: gpu, resourceClaimName: graphics }]
      containers:
        - name: renderer
          image: web:1
          resources: { claims: [{ name: gpu }] }
