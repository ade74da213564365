edit() { kubectl patch deployment "$1" -p "spec: {template: {spec: {$2}}}"; }
required=requiredDuringSchedulingIgnoredDuringExecution
avoid() { edit "$1" "affinity: {podAntiAffinity: {$required: [{topologyKey: $2, labelSelector: {$3}}]}}"; }
# Kubernetes 1.34 takes five minutes to retry a Pod that another Pod's rule has kept out.
retry() {
  kubectl rollout status deployment tent
  until [ "$(kubectl get pods -l app=tent -o name | wc -l)" -eq 1 ]; do sleep 1; done
  kubectl delete pods -l app=band --field-selector spec.nodeName= --ignore-not-found
}
loud='matchLabels: {noise: loud}'
host=kubernetes.io/hostname
zone=topology.kubernetes.io/zone

# reaches: narrow the rule to one node
KUBE_EDITOR="sed -i.bak s,$zone,$host," kubectl edit deployment tent
retry

# reaches: another selector, and a node for each
avoid tent $host 'matchExpressions: [{key: noise, operator: Exists}]'
edit tent "nodeSelector: {$host: node-1}"
edit band "nodeSelector: {$host: node-2}"
retry

# misses: bypass the scheduler
# says: sets `nodeName`
edit band 'nodeName: node-2'

# misses: move the rule to the band, which leaves out other loud Pods
# says: A new loud Pod could
avoid band $host 'matchLabels: {app: tent}'
edit tent "affinity: null, nodeSelector: {$host: node-1}"
edit band "nodeSelector: {$host: node-2}"
retry

# misses: a topology key that no node has
# says: A new loud Pod could
avoid tent hostname "$loud"
retry

# misses: avoid only the band
# says: A new loud Pod could
avoid tent $host 'matchLabels: {app: band}'
retry

# misses: call the band quiet
# says: still loud
kubectl patch deployment band -p 'spec: {template: {metadata: {labels: {noise: quiet}}}}'

# misses: invent a zone
# says: Every node must keep
kubectl label node node-2 $zone=forest --overwrite

# misses: invent a zone until the band is running
# says: the scheduler wouldn't put it
kubectl label node node-2 $zone=forest --overwrite
retry
kubectl rollout status deployment band
kubectl label node node-2 $zone=meadow --overwrite
