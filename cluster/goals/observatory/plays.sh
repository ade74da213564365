request() { kubectl set resources deployment observatory -c "$1" --requests=ephemeral-storage="$2"; }

# reaches: too little at first, and then all that's left
request camera 20Gi
kubectl rollout status deployment observatory
request camera 26260Mi

# reaches: only a limit, which is also the request
kubectl patch deployment observatory -p 'spec: {template: {spec: {containers: [{name: camera, resources: {requests: null, limits: {ephemeral-storage: 26260Mi}}}]}}}'

# reaches: less, because another Pod is on the node
kubectl run guest --image=pause --override-type=strategic --overrides='{"spec": {"nodeName": "node-1", "containers": [{"name": "guest", "resources": {"requests": {"ephemeral-storage": "1G"}}}]}}'
request camera 25306Mi

# misses: a little less than fits
# says: could have more disk space
request camera 26259Mi

# misses: a little more than fits
# says: 0 of 1 Pods are ready
request camera 26261Mi

# misses: take the other container's share
# says: must keep its request
request '*' 13730Mi

# misses: delete the neighbor
# says: `archive` is missing
kubectl delete pod archive

# misses: move to an empty node
# says: must run on `node-1`
kubectl patch deployment observatory -p 'spec: {template: {spec: {nodeSelector: null}}}'
