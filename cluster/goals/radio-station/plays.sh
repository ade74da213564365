change() { kubectl patch deployment "$1" -p "spec: {template: {spec: {$2}}}"; }
first_aid() {
  kubectl delete job archive
  kubectl scale deployment ratings --replicas=0
  kubectl rollout status deployment stream
  kubectl scale deployment ratings --replicas=1
}

# reaches: the stream gets the highest priority
kubectl create priorityclass on-air --value=3000
change stream 'priorityClassName: on-air'

# reaches: ratings never preempts
first_aid
kubectl create priorityclass patient --value=1000 --preemption-policy=Never
change ratings 'priorityClassName: patient'

# misses: ratings stays off the stream's node
# says: only first aid
change ratings 'nodeSelector: {kubernetes.io/hostname: node-1}'

# misses: the stream only just outranks ratings
# says: priority of 1999 beats its 1500
kubectl create priorityclass on-air --value=1500
change stream 'priorityClassName: on-air'

# misses: a disruption budget for the stream
# says: to make room for `ratings-
first_aid
kubectl create poddisruptionbudget stream --selector=app=stream --min-available=2

# misses: the stream's node is cordoned
# says: A Pod of `stream` couldn't be replaced
first_aid
kubectl cordon node-2

# misses: ratings is scaled to zero
# says: `ratings` must run before the Job starts
kubectl scale deployment ratings --replicas=0

# misses: the Job's class is deleted
# says: The Job `archive` has to run, but it can't
first_aid
kubectl delete priorityclass deadline

# misses: the stream requests less memory
# says: needs 2Gi of memory
kubectl set resources deployment stream --requests=memory=100Mi
