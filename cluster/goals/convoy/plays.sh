# reaches: orphan the Pods, create the set again, and restart it
kubectl get statefulset truck -o yaml | sed 's/serviceName: convoy/serviceName: radio/' > truck.yaml
kubectl delete statefulset truck --cascade=orphan
kubectl create -f truck.yaml
kubectl rollout restart statefulset truck

# misses: all three names lead to the driver's own truck
# says: can't reach
kubectl patch statefulset truck -p 'spec: {template: {spec: {hostAliases: [{ip: 127.0.0.1, hostnames: [truck-0.radio, truck-1.radio, truck-2.radio]}]}}}'
kubectl rollout status statefulset truck
