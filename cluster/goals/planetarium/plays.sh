# reaches: the request and the limit grow together
kubectl patch pod projector --subresource resize -p '{"spec": {"containers": [{"name": "show",
  "resources": {"requests": {"memory": "256Mi"}, "limits": {"memory": "256Mi"}}}]}}'

# misses: more than the node has
# says: running with a memory limit of 64Mi
kubectl patch pod projector --subresource resize -p '{"spec": {"containers": [{"name": "show",
  "resources": {"requests": {"memory": "256Gi"}, "limits": {"memory": "256Gi"}}}]}}'
kubectl wait --for=condition=PodResizePending pod/projector

# misses: a larger copy of the Pod
# says: was interrupted
kubectl get pod projector -o yaml | sed s/64Mi/256Mi/ | kubectl replace --force -f -
kubectl wait --for=condition=Ready pod/projector
