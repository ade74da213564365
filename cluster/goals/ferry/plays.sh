# reaches: a named port
kubectl patch deployment ferry --type json -p '[{op: add, path: /spec/template/spec/containers/0/ports/0/name, value: http}]'
kubectl patch service ferry -p 'spec: {ports: [{port: 8080, targetPort: http}]}'

# misses: another server answers for the ferry
# says: no response from the ferry
kubectl run raft --image=web:1 --port=8080
kubectl set selector service ferry run=raft
kubectl wait pod raft --for=condition=Ready

# misses: change only containerPort
# says: no response from the ferry
kubectl patch deployment ferry --type json -p '[{op: replace, path: /spec/template/spec/containers/0/ports/0/containerPort, value: 8080}]'
kubectl rollout status deployment ferry

# reaches: make the program itself listen on the target port
kubectl patch deployment ferry --type json -p '[{op: replace, path: /spec/template/spec/containers/0/args/0, value: "-listen=:8080"}]'
