rescue() {
  position=$(course cluster logs -n lifeboat --grep position --tail 1 | sed 's/.* //')
  kubectl create configmap rescue --from-literal=position="$position"
}
set_tolerations() {
  kubectl patch "$1" "$2" -p "spec: {template: {spec: {tolerations: [$3]}}}"
  kubectl rollout status "$1" "$2" --timeout=90s
}
standby() { echo '{key: standby, operator: Exists}'; }
briefly() { echo "{key: '$1', operator: Exists, effect: NoExecute, tolerationSeconds: $2}"; }
tolerate_silence() {
  set_tolerations deployment lifeboat "$(standby), $(briefly node.kubernetes.io/unreachable "$1")"
}
register() {
  course cluster start kubelet node-1
  kubectl wait node node-1 --for=create
  kubectl wait node node-1 --for=condition=Ready
}
wait_for_radios() { kubectl wait daemonset radio --for=jsonpath='{.status.numberReady}'="$1"; }

# reaches: the model solution
rescue
set_tolerations daemonset radio "$(standby)"
# then passes
tolerate_silence 10
course cluster stop kubelet node-1
# then says: has been silent for over
# then passes
register
kubectl label node node-1 antenna=vhf
wait_for_radios 2
kubectl rollout restart deployment lifeboat

# misses: shortcuts before the failover, each followed by its repair
# says: The timing looks right
kubectl create configmap rescue --from-literal=position=0.00N/0.00W
# then says: found no ship there
kubectl delete configmap rescue
rescue
# then says: On `node-2`, the Service `radio` doesn't respond
kubectl patch service radio -p 'spec: {internalTrafficPolicy: Cluster}'
# then says: no longer has `internalTrafficPolicy: Local`
kubectl taint node node-2 standby-
kubectl patch service radio -p 'spec: {internalTrafficPolicy: Local}'
wait_for_radios 2
# then says: no longer reserved
kubectl taint node node-2 standby:NoSchedule
# then says: no DaemonSet would replace its Pod
set_tolerations daemonset radio "$(standby)"
# then passes
set_tolerations deployment lifeboat "$(standby), $(briefly node.kubernetes.io/not-ready 20)"
# then says: would still be on its node
tolerate_silence 75
# then says: evicted after 125 seconds
tolerate_silence 0
# then says: evicted after 50 seconds
set_tolerations deployment lifeboat "$(briefly node.kubernetes.io/unreachable 20)"
# then says: couldn't run on `node-2`
tolerate_silence 40
course cluster stop kubelet node-2
# then says: it's the standby
course cluster start kubelet node-2
course cluster stop kubelet node-1
# then says: Wait for the Pod's toleration
kubectl delete pods -l app=lifeboat --wait=false
# then says: no Pod that was evicted on time
course cluster start kubelet node-1
# then says: has to start on `node-1`
kubectl wait node node-1 --for=condition=Ready
kubectl delete pods -l app=lifeboat

# reaches: other sound ways, and wrong turns on the way back
rescue
kubectl create -f - <<EOF
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: spare}
spec:
  selector: {matchLabels: {app: radio, role: spare}}
  template:
    metadata: {labels: {app: radio, role: spare}}
    spec:
      nodeSelector: {kubernetes.io/hostname: node-2}
      tolerations: [{operator: Exists}]
      containers: [{name: radio, image: 'web:1', ports: [{containerPort: 8080}]}]
EOF
# then passes
set_tolerations deployment lifeboat "$(standby), $(briefly '' 15)"
course cluster stop kubelet node-1
# then says: Wait for the Pod's toleration
# then passes
echo '{apiVersion: v1, kind: Node, metadata: {name: node-1}}' | kubectl create -f -
# then says: isn't ready
register
# then says: still on `node-2`
kubectl drain node-2 --ignore-daemonsets
# then says: On `node-1`, the Service `radio` doesn't respond
kubectl patch daemonset radio -p 'spec: {template: {spec: {nodeSelector: null}}}'
# then says: couldn't run on `node-2`
kubectl uncordon node-2
