/** The example manifest for the device allocation lesson, as a map from path to content. */
export const gpuExample = {
  'examples/gpu-pair.yaml': `# A claim for two GPUs on the same NUMA node, and a Pod that uses it.
# To give a node GPUs, run: kubectl label node node-1 course/gpus=4
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  name: pair
spec:
  devices:
    requests:
      - name: gpus
        exactly:
          deviceClassName: gpu.example.com
          count: 2
          selectors:
            - cel:
                expression: device.attributes['gpu.example.com'].index > 0
    constraints:
      - matchAttribute: gpu.example.com/numaNode
---
apiVersion: v1
kind: Pod
metadata:
  name: train
spec:
  resourceClaims:
    - name: gpus
      resourceClaimName: pair
  containers:
    - name: train
      image: web
      resources:
        claims:
          - name: gpus
`,
};
