# The arguments are the Pod's claims, and those of its second container.
photos() {
  kubectl create -f - <<END
apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
metadata: {name: one-gpu}
spec: {spec: {devices: {requests: [{name: gpu, exactly: {deviceClassName: gpu.darkroom.example}}]}}}
---
apiVersion: v1
kind: Pod
metadata: {name: photos}
spec:
  resourceClaims: [$(for name in $1; do printf '{name: %s, resourceClaimTemplateName: one-gpu},' "$name"; done)]
  containers:
    - {name: sharpen, image: busybox, command: [sleep, "3600"], resources: {claims: [{name: a}]}}
    - {name: tint, image: busybox, command: [sleep, "3600"], resources: {claims: [$2]}}
END
}

# reaches: one container names the claim, and the other its request
photos a '{name: a, request: gpu}'

# misses: each container has its own claim
# says: 2 GPUs instead of sharing one
photos 'a b' '{name: b}'

# misses: only one container names the claim
# says: has none of the darkroom's GPUs
photos a ''
