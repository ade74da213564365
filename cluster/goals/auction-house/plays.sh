compact() { etcdctl compact "$(etcdctl get / -w fields | awk '/"Revision"/ { print $3 }')"; }
recover() {
  kubectl delete configmaps -l app=importer
  compact
  etcdctl --command-timeout=60s defrag --cluster
  etcdctl alarm disarm
  # Until the importer has recorded the corrupt batch, a new Pod would try it again.
  kubectl wait configmap/catalog --for=jsonpath='{.data.result}'=rejected --timeout=60s
}

# reaches: a ResourceQuota
recover
kubectl create quota objects --hard=count/configmaps=10

# reaches: no more dumps
recover
kubectl set env deployment/importer SAVE_DUMPS=false

# reaches: the importer may no longer create ConfigMaps
recover
kubectl patch role importer --type json -p '[{"op": "replace", "path": "/rules/0/verbs", "value": ["get", "patch"]}]'

# misses: a single attempt
# says: ran out of space again
recover
kubectl set env deployment/importer MAX_ATTEMPTS=1

# misses: delete and disarm, without freeing the space
# says: responds to every request with 503
kubectl delete configmaps -l app=importer
etcdctl alarm disarm

# misses: delete the importer
# says: ran out of space again
recover
kubectl delete deployment importer --cascade=foreground

# misses: scale the importer to zero
# says: scaled to zero
recover
kubectl scale deployment importer --replicas=0

# misses: take away all of the importer's permissions
# says: didn't record a result
recover
kubectl delete rolebinding importer
