expose() {
  kubectl patch deployment dispatch -p '
spec:
  template:
    spec:
      containers:
      - name: dispatch
        ports: [{ name: http, containerPort: 8080 }]'
  kubectl expose deployment dispatch \
    --port=80 --target-port=http --type=NodePort "$@"
  kubectl patch service dispatch \
    -p 'spec: { ports: [{ port: 80, nodePort: 30606 }] }'
}

# reaches: the third hint
expose

# misses: the Service also selects the accounts
# says: of 20 requests to the Service
expose --selector=app=taxi

# misses: only the nodes with a Pod answer
# says: 0 of 20 requests from outside the cluster
kubectl patch deployment dispatch -p 'spec: { template: { spec: { nodeName: node-1 } } }'
expose --overrides='{ "spec": { "externalTrafficPolicy": "Local" } }'
