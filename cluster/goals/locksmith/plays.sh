pod() { kubectl patch deployment locksmith -p "spec: {template: {spec: $1}}"; }

# reaches: both settings on the container
pod '{securityContext: null, containers: [{name: counter, securityContext: {runAsNonRoot: true, runAsUser: 65534}}]}'

# misses: an init container that may be root
# says: isn't in effect for `chown`
pod '{securityContext: {runAsUser: 1000}, initContainers: [{name: chown, image: busybox, command: ["true"], securityContext: {runAsNonRoot: false, runAsUser: 0}}]}'
kubectl rollout status deployment locksmith
