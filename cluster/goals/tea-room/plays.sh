limits() { kubectl patch deployment tea -p "spec: {strategy: {rollingUpdate: {$1}}}"; }
quota() { kubectl patch quota tables -p "spec: {hard: {pods: '$1'}}"; }
retry() { kubectl annotate replicasets --all "retry=$RANDOM" --overwrite; }
finish() { until kubectl rollout status deployment tea --timeout=3s; do retry; done; }

# reaches: no surge, and one Pod unavailable
limits 'maxSurge: 0, maxUnavailable: 1'
finish

# reaches: a percentage that rounds down to one Pod
limits 'maxUnavailable: 34%'
finish

# reaches: two limits that work out to 0, and a restart that skips the back-off
limits 'maxSurge: 0'
kubectl rollout restart deployment tea
finish

# reaches: roll back, and release again with other limits
kubectl rollout undo deployment tea
limits 'maxSurge: 0%, maxUnavailable: 50%'
kubectl set image deployment tea tea=web:2
finish

# misses: delete the quota
# says: was changed or deleted
kubectl delete quota tables

# misses: raise the quota until the rollout is over
# says: would stall again
quota 4
finish
quota 3

# misses: Recreate, and then the right limits
# says: More than one Pod was unavailable
kubectl patch deployment tea -p 'spec: {strategy: {type: Recreate, rollingUpdate: null}}'
finish
kubectl patch deployment tea -p 'spec: {strategy: {type: RollingUpdate, rollingUpdate: {maxUnavailable: 1}}}'

# misses: leave a limit of two Pods for the next rollout
# says: fewer than two Pods
kubectl rollout pause deployment tea
limits 'maxUnavailable: 67%'

# misses: scale down to make room
# says: would stall again
kubectl scale deployment tea --replicas=2
finish
kubectl scale deployment tea --replicas=3
finish

# misses: delete the old Pods along with their ReplicaSet
# says: More than one Pod was unavailable
kubectl delete replicasets --all --cascade=foreground
limits 'maxUnavailable: 1'
finish

# misses: roll back
# says: 0 of 3 Pods
kubectl rollout undo deployment tea
limits 'maxUnavailable: 1'

# misses: delete an old Pod by hand
# says: of 3 Pods are on
kubectl delete "$(kubectl get pods -o name | head -n 1)"
