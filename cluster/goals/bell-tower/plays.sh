# reaches: the controller starts again
course cluster stop replicaset-controller
course cluster start replicaset-controller

# misses: a third bell by hand
# says: hears 2 of 3 bells
kubectl run third --image=web:1 --labels=app=bell
kubectl wait --for=condition=Ready pod/third

# misses: four bells, then three again while the controller is stopped
# says: A controller isn't running
kubectl scale deployment bell --replicas=4
until [ "$(kubectl get pods -o name | wc -l)" = 3 ]; do sleep 1; done
course cluster stop replicaset-controller
kubectl scale deployment bell --replicas=3
