apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: checkout }
spec:
  podSelector: { matchLabels: { app: checkout } }
  policyTypes: [Egress]
  egress:
    - to:
        - podSelector: { matchLabels: { app: stock } }
      ports: [{ port: 8080 }]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: stock, namespace: mall-depot }
spec:
  podSelector: { matchLabels: { app: stock } }
  policyTypes: [Ingress]
  ingress:
    - from:
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: mall } }
        - podSelector: { matchLabels: { app: checkout } }
      ports: [{ port: 8080 }]
