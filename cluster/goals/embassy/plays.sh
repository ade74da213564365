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
