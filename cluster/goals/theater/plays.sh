# reaches: a new Deployment with version 1
kubectl delete deployment theater
kubectl create deployment theater --image=web:1 --replicas=3

# misses: the rollout is paused, and its ReplicaSet is deleted
# says: isn't set to version 1
kubectl rollout pause deployment/theater
kubectl delete replicaset "$(kubectl get replicasets --no-headers -o wide | awk '!/web:1 /{print $1}')"
