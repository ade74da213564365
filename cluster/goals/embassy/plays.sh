limit() {
  kubectl apply -f - <<EOF
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: consul }
spec:
  podSelector: { matchLabels: { app: consul } }
  policyTypes: [Egress]
  egress:
  - to:
    - namespaceSelector:
        matchLabels: { kubernetes.io/metadata.name: embassy-home }
      podSelector: { matchLabels: { app: ministry } }
    ports: [{ port: 8080 }]
  - to:
    - namespaceSelector:
        matchLabels: { kubernetes.io/metadata.name: kube-system }
    ports: [{ port: 53, protocol: UDP }, { port: 53, protocol: TCP }]
  - to:
    - ipBlock: { cidr: 203.0.113.0/24, except: [$1] }
    ports: [{ port: 443 }]
EOF
}

# reaches: the third hint
limit 203.0.113.13/32

# misses: no address is left out
# says: the external address `203.0.113.13` on TCP port 443
limit

# misses: a further policy opens port 53 everywhere
# says: UDP port 53
limit 203.0.113.13/32
kubectl apply -f - <<EOF
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: dns }
spec:
  podSelector: { matchLabels: { app: consul } }
  egress: [{ ports: [{ port: 53, protocol: UDP }] }]
EOF

# misses: the cluster IP of the DNS server's Service
# says: gets no response
limit 203.0.113.13/32
address=$(kubectl get service kube-dns -n kube-system -o 'jsonpath={.spec.clusterIP}')
kubectl patch networkpolicy consul --type json \
  -p "[{op: replace, path: /spec/egress/1/to, value: [{ipBlock: {cidr: $address/32}}]}]"
