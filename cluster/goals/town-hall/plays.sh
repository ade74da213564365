# reaches: first aid by hand, then the scheduler
for pod in $(kubectl get pods --field-selector=status.phase=Pending -o jsonpath='{.items[*].metadata.name}'); do
  echo '{"apiVersion":"v1","kind":"Binding","metadata":{"name":"'$pod'"},"target":{"kind":"Node","name":"node-1"}}' | kubectl create -f -
done
course cluster start scheduler

# misses: the node's name in the template
# says: wouldn't find a node
kubectl patch deployment desk -p 'spec: {template: {spec: {nodeName: node-1}}}'
kubectl rollout status deployment/desk
