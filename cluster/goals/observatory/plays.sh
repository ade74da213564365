# reaches: only a limit, which is also the request
kubectl patch deployment observatory -p 'spec: {template: {spec: {containers: [{name: telescope, resources: {requests: null, limits: {memory: 64Mi}}}]}}}'

# reaches: a Pod-level request
kubectl patch deployment observatory -p 'spec: {template: {spec: {resources: {requests: {memory: 64Mi}}, containers: [{name: telescope, resources: null}]}}}'

# misses: as much as still fits on a node
# says: more than twice as much
kubectl set resources deployment/observatory --requests=memory=6Gi
