manifest:
  apiVersion: v1
  kind: Service
  metadata: { name: web }
  spec:
    type: ClusterIP
    selector: { app: web }
    ports:
      - { name: http, port: 80, targetPort: 8080, protocol: TCP, appProtocol: http }
      - { name: dns, port: 53, targetPort: dns, protocol: UDP }
    sessionAffinity: ClientIP
    sessionAffinityConfig: { clientIP: { timeoutSeconds: 60 } }
    ipFamilies: [IPv4]
    ipFamilyPolicy: SingleStack
    internalTrafficPolicy: Local
    trafficDistribution: PreferClose
    publishNotReadyAddresses: true
cases:
  a port twice: { create: { 'spec.ports[1].port': 80, 'spec.ports[1].protocol': TCP } }
  a name twice: { create: { 'spec.ports[1].name': http } }
  a port on the nodes: { create: { 'spec.ports[0].nodePort': 31871 } }
  a number as text: { create: { 'spec.ports[0].targetPort': '80' } }
  headless: { create: { spec.clusterIP: None } }
  headless without ports: { create: { spec.clusterIP: None, spec.ports: null, spec.sessionAffinity: null } }
  headless without Pods: { create: { spec: { clusterIP: None } } }
  headless on the nodes: { create: { spec.clusterIP: None, spec.type: NodePort, spec.sessionAffinity: null } }
  headless with a balancer: { create: { spec.clusterIP: None, spec.type: LoadBalancer, spec.sessionAffinity: null } }
  headless in small letters: { create: { spec.clusterIP: none } }
  headless afterwards: { update: { spec.clusterIP: None } }
  headless no more: { given: { spec.clusterIP: None }, update: { spec.clusterIP: 10.96.0.71 } }
  an address outside: { create: { spec.clusterIP: 192.0.2.1 } }
  an address of IPv6: { create: { spec.clusterIP: '2001:db8::1', spec.ipFamilies: null } }
  only the list of addresses: { create: { spec.clusterIPs: [10.96.0.71] } }
  another list of addresses: { create: { spec.clusterIP: 10.96.0.71, spec.clusterIPs: [10.96.0.72] } }
  another address: { update: { spec.clusterIP: 10.96.0.71 } }
  no address in an update: { update: { spec.clusterIP: null, spec.clusterIPs: null } }
  IPv6: { create: { spec.ipFamilies: [IPv6] } }
  two families: { create: { spec.ipFamilies: [IPv4, IPv6] } }
  two families preferred: { create: { spec.ipFamilyPolicy: PreferDualStack } }
  two families required: { create: { spec.ipFamilyPolicy: RequireDualStack } }
  external addresses: { create: { spec.externalIPs: [192.0.2.1] } }
  wrong external addresses: { create: { spec.externalIPs: [web, 0.0.0.0, 127.0.0.1, 169.254.0.1, 224.0.0.1] } }
  leading zeros: { create: { spec.externalIPs: [192.0.2.01] } }
  fields of a balancer: { create: { spec.externalTrafficPolicy: Local, spec.loadBalancerClass: a, spec.allocateLoadBalancerNodePorts: true, spec.loadBalancerSourceRanges: [10.0.0.0/8], spec.healthCheckNodePort: 31872 } }
  a name that is not used: { create: { spec.externalName: example.com } }
  a name outside: { create: { spec: { type: ExternalName, externalName: example.com. } } }
  a name outside with families: { create: { spec.type: ExternalName, spec.externalName: example.com } }
  a name outside with an address: { create: { spec: { type: ExternalName, externalName: example.com, clusterIP: None } } }
  a name outside with external addresses: { create: { spec: { type: ExternalName, externalName: example.com, externalIPs: [192.0.2.1] } } }
  a URL outside: { create: { spec: { type: ExternalName, externalName: 'https://example.com' } } }
  no name outside: { create: { spec: { type: ExternalName } } }
  to a name outside: { update: { spec.type: ExternalName, spec.externalName: example.com } }
  from a name outside: { given: { spec: { type: ExternalName, externalName: example.com } }, update: { spec: { ports: [{ port: 80 }] } } }
  to the nodes: { update: { spec.type: NodePort } }
  hints of old: { create: { 'metadata.annotations["service.kubernetes.io/topology-aware-hints"]': auto } }
  the status of a balancer: { status: { status.loadBalancer.ingress: [{ ip: 192.0.2.1 }] } }
  headless with external addresses: { create: { spec.clusterIP: None, spec.externalIPs: [192.0.2.1] } }
  long IPv6: { create: { spec.externalIPs: ['2001:db8:0::1'] } }
  hints that differ: { create: { metadata.annotations: { service.kubernetes.io/topology-aware-hints: auto, service.kubernetes.io/topology-mode: Disabled } } }
  a name outside with a policy: { create: { spec: { type: ExternalName, externalName: example.com, internalTrafficPolicy: Local } } }
  a name outside with a distribution: { create: { spec: { type: ExternalName, externalName: example.com, trafficDistribution: PreferClose } } }
  a name outside with a port of the nodes: { create: { spec: { type: ExternalName, externalName: example.com, ports: [{ port: 80, nodePort: 31875 }] } } }
  an address that is taken: { request: POST $collection, create: { metadata.name: other, spec.clusterIP: 10.96.0.1 } }
  an address really outside: { request: POST $collection, create: { metadata.name: other, spec.clusterIP: 192.0.2.1 } }
  a wrong address in an update: { update: { spec.clusterIP: web } }
  back from the nodes: { given: { spec.type: NodePort }, update: { spec.type: ClusterIP } }
  a condition: { status: { status.conditions: [{ type: 'a b', status: Maybe }] } }
  Pods for a headless one: { given: { spec: { clusterIP: None } }, update: { spec.selector: { app: web } } }
  traffic in the same zone: { create: { spec.trafficDistribution: PreferSameZone } }
  traffic on the same node: { create: { spec.trafficDistribution: PreferSameNode } }
  a topology annotation and a distribution: { create: { spec.trafficDistribution: PreferClose, metadata.annotations: { service.kubernetes.io/topology-mode: Auto } } }
