manifest:
  apiVersion: discovery.k8s.io/v1
  kind: EndpointSlice
  metadata: { name: web-1 }
  addressType: IPv4
  endpoints:
    - { addresses: [192.0.2.1], conditions: { ready: true }, hostname: web-0, nodeName: one, zone: a, hints: { forZones: [{ name: a }], forNodes: [{ name: one }] } }
  ports: [{ name: http, port: 80, protocol: TCP, appProtocol: http }]
cases:
  a name twice: { create: { ports: [{ port: 80 }, { port: 81 }] } }
  the other family: { create: { addressType: IPv6 } }
  IPv6: { create: { addressType: IPv6, 'endpoints[0].addresses': ['2001:db8::1'] } }
  names: { create: { addressType: FQDN, 'endpoints[0].addresses': [example.com] } }
  a short name: { create: { addressType: FQDN, 'endpoints[0].addresses': [web] } }
  loopback: { create: { 'endpoints[0].addresses': [127.0.0.1] } }
  the address of a Pod of the course: { create: { 'endpoints[0].addresses': [127.1.0.2] } }
  a node hint twice: { create: { 'endpoints[0].hints.forNodes[1].name': one } }
