manifest:
  apiVersion: v1
  kind: Service
  metadata: { name: web }
  spec:
    type: LoadBalancer
    ports: [{ name: http, port: 80 }]
    externalTrafficPolicy: Local
    allocateLoadBalancerNodePorts: true
    loadBalancerClass: example.com/balancer
    loadBalancerIP: 192.0.2.1
    loadBalancerSourceRanges: [10.0.0.0/8]
status:
  loadBalancer: { ingress: [{ ip: 192.0.2.1, ipMode: Proxy, hostname: example.com }] }
skip: [spec.ports]
ignore: [metadata.managedFields, spec.healthCheckNodePort]
cases:
  # A dry run does not look at the range.
  a port below the range: { request: POST $collection, create: { metadata.name: other, 'spec.ports[0].nodePort': 80 } }
  a port above all: { request: POST $collection, create: { metadata.name: other, 'spec.ports[0].nodePort': 70000 } }
  a port of the nodes twice: { create: { spec.ports: [{ name: a, port: 80, nodePort: 31873 }, { name: b, port: 81, nodePort: 31873 }] } }
  one port for two protocols: { create: { spec.ports: [{ name: a, port: 53, nodePort: 31873 }, { name: b, port: 53, protocol: UDP, nodePort: 31873 }] } }
  another health check: { update: { spec.healthCheckNodePort: 31874 } }
  to the nodes: { update: { spec.type: NodePort, spec.loadBalancerSourceRanges: null } }
  to the inside: { givenStatus: { status.loadBalancer.ingress: [{ ip: 192.0.2.1 }] }, update: { spec.type: ClusterIP, spec.loadBalancerSourceRanges: null } }
  to all nodes: { update: { spec.externalTrafficPolicy: Cluster } }
  ranges in an annotation: { create: { spec.loadBalancerSourceRanges: null, 'metadata.annotations["service.beta.kubernetes.io/load-balancer-source-ranges"]': '10.0.0.0/8, all' } }
  an address for a name: { status: { 'status.loadBalancer.ingress[0].hostname': 192.0.2.1 } }
  a port that is taken: { given: { 'spec.ports[0].nodePort': 31876 }, request: POST $collection, create: { metadata.name: other, 'spec.ports[0].nodePort': 31876 } }
  a port of the nodes really twice: { request: POST $collection, create: { metadata.name: other, spec.ports: [{ name: a, port: 80, nodePort: 31873 }, { name: b, port: 81, nodePort: 31873 }] } }
  a health check below the range: { request: POST $collection, create: { metadata.name: other, spec.healthCheckNodePort: 80 } }
  the port of the kubelet: { create: { 'spec.ports[0].port': 10250 } }
