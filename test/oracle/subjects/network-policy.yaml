manifest:
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata: { name: web }
  spec:
    podSelector: { matchLabels: { app: web }, matchExpressions: [{ key: tier, operator: In, values: [front] }] }
    policyTypes: [Ingress, Egress]
    ingress:
      - from:
          - ipBlock: { cidr: 172.17.0.0/16, except: [172.17.1.0/24] }
          - { namespaceSelector: { matchLabels: { team: a } }, podSelector: { matchLabels: { app: db } } }
        ports: [{ protocol: TCP, port: 80, endPort: 90 }]
    egress:
      - to: [{ ipBlock: { cidr: 10.0.0.0/24 } }]
        ports: [{ protocol: UDP, port: dns }]
cases:
  no types and no egress: { create: { spec.policyTypes: null, spec.egress: null } }
  no types and empty egress: { create: { spec.policyTypes: null, spec.egress: [] } }
  three types: { create: { spec.policyTypes: [Ingress, Egress, Ingress] } }
  a type twice: { create: { spec.policyTypes: [Ingress, Ingress] } }
  a block and a selector: { create: { 'spec.egress[0].to[0].podSelector': {} } }
  an exception outside: { create: { 'spec.ingress[0].from[0].ipBlock.except': [10.0.0.0/24] } }
  an exception as large: { create: { 'spec.ingress[0].from[0].ipBlock.except': [172.17.0.0/16] } }
  an address for a block: { create: { 'spec.egress[0].to[0].ipBlock.cidr': 10.0.0.1 } }
  too long a prefix: { create: { 'spec.egress[0].to[0].ipBlock.cidr': 10.0.0.0/33 } }
  bits behind the prefix: { create: { 'spec.egress[0].to[0].ipBlock.cidr': 10.0.0.5/24 } }
  leading zeros: { create: { 'spec.egress[0].to[0].ipBlock.cidr': 010.0.0.0/24 } }
  everywhere: { create: { 'spec.egress[0].to[0].ipBlock': { cidr: 0.0.0.0/0, except: [10.0.0.1/32] } } }
  IPv6: { create: { 'spec.egress[0].to[0].ipBlock': { cidr: '::/0', except: ['2001:db8::/32'] } } }
  long IPv6: { create: { 'spec.egress[0].to[0].ipBlock.cidr': '2001:DB8:0:0::/64' } }
  two families: { create: { 'spec.egress[0].to[0].ipBlock': { cidr: '::/0', except: [10.0.0.0/8] } } }
  a range backwards: { create: { 'spec.ingress[0].ports[0].endPort': 79 } }
  a range from a name: { create: { 'spec.egress[0].ports[0].endPort': 79 } }
  a number as text: { create: { 'spec.egress[0].ports[0].port': '53' } }
