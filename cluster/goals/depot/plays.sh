mount() {
  kubectl patch deployment depot -p '{"spec": {"template": {"spec": {"volumes": [{"name": "data", '"$1"'}], "containers": [{"name": "keeper", "volumeMounts": [{"name": "data", "mountPath": "/data"}]}]}}}}'
  kubectl rollout status deployment depot
  kubectl delete pods -l app=depot
}
echo '{"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "book"}, "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "200Mi"}}}}' | kubectl create -f -

# reaches: the claim is mounted, and the Pod is replaced
mount '"persistentVolumeClaim": {"claimName": "book"}'

# misses: an emptyDir beside the claim
# says: isn't mounted from the claim
mount '"emptyDir": {}'
