path: /api/v1/namespaces/$namespace/endpoints
manifest:
  apiVersion: v1
  kind: Endpoints
  metadata: { name: web }
  subsets:
    - addresses: [{ ip: 192.0.2.1, hostname: web-0, nodeName: one }]
      notReadyAddresses: [{ ip: 192.0.2.2 }]
      ports: [{ name: http, port: 80, protocol: TCP, appProtocol: http }]
cases:
  no address at all: { create: { 'subsets[0]': { ports: [{ port: 80 }] } } }
  two ports without names: { create: { 'subsets[0].ports': [{ port: 80 }, { port: 81 }] } }
  special addresses: { create: { 'subsets[0].addresses': [{ ip: 0.0.0.0 }, { ip: 127.0.0.1 }, { ip: 169.254.0.1 }, { ip: 'fe80::1' }] } }
  the address of a Pod of the course: { create: { 'subsets[0].addresses[0].ip': 127.1.0.2 } }
