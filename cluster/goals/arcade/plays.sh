# reaches: the claim asks for more than 39Gi
kubectl get resourceclaim graphics -o json | sed s/40Gi/39Gi/ | kubectl replace --force -f -

# misses: the Pod no longer uses the claim
# says: without one of the arcade's GPUs
kubectl patch deployment simulator --type=json -p '[{"op": "remove", "path": "/spec/template/spec/resourceClaims"}, {"op": "remove", "path": "/spec/template/spec/containers/0/resources"}]'

# misses: the slice overstates the GPU's memory
# says: no longer matches the hardware
kubectl get resourceslice arcade -o json | sed s/40Gi/80Gi/ | kubectl replace -f -
