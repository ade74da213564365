tolerate() {
  local toleration="{key: '$1', operator: Exists, effect: NoExecute, tolerationSeconds: $2}"
  kubectl patch deployment lifeboat -p "spec: {template: {spec: {tolerations: [$toleration]}}}"
  kubectl rollout status deployment lifeboat
}
lose_node() {
  until [ "$(kubectl get pods -o name | wc -l)" -eq 1 ]; do sleep 1; done
  node=$(kubectl get pods -o jsonpath='{.items[0].spec.nodeName}')
  course cluster stop kubelet "$node"
  kubectl wait node "$node" --for=condition=Ready=Unknown --timeout=100s
}
unreachable=node.kubernetes.io/unreachable

# reaches: tolerate a silent node briefly
tolerate $unreachable 20
lose_node

# reaches: tolerate every eviction taint briefly
tolerate '' 10
lose_node

# misses: shorten the toleration that's already there
# says: would still be on its node
tolerate node.kubernetes.io/not-ready 20

# misses: forget how long the controller takes to notice
# says: evicted after 125 seconds
tolerate $unreachable 75

# misses: evict at once
# says: evicted after 50 seconds
tolerate $unreachable 0

# misses: delete the Pod by hand
# says: no Pod that was evicted on time
tolerate $unreachable 40
lose_node
kubectl delete pods -l app=lifeboat --wait=false

# misses: lose the node first, so that the rollout replaces the Pod
# says: no Pod that was evicted on time
lose_node
tolerate $unreachable 10
