role='{matchLabels: {railway.example/role: control-plane}}'
kubectl patch networkpolicy track-1 --type merge -p "spec: {egress: [{to: [{podSelector: $role}]}]}"
kubectl patch networkpolicy track-2 --type merge -p "spec: {podSelector: $role}"

# reaches: right policies, while a label of an earlier try is still on the Pod
kubectl label pods -l app=signals old-role=master

# misses: trains of each namespace can call the signals
# says: can also reach the signals
trains='{namespaceSelector: {}, podSelector: {matchLabels: {app: train}}}'
kubectl patch networkpolicy track-2 --type merge -p "spec: {ingress: [{from: [$trains]}]}"
