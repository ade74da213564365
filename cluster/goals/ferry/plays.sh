# reaches: a named port
kubectl patch deployment ferry --type json -p '[{op: add, path: /spec/template/spec/containers/0/ports/0/name, value: http}]'
kubectl patch service ferry -p 'spec: {ports: [{port: 8080, targetPort: http}]}'

# misses: another server answers for the ferry
# says: no response from the ferry
kubectl run raft --image=web:1 --port=8080
kubectl set selector service ferry run=raft
kubectl wait pod raft --for=condition=Ready
