manifest: { apiVersion: v1, kind: Service, metadata: { name: web }, spec: { selector: { app: web }, ports: [{ port: 80 }] } }
vary: []
cases:
  matchLabels: { create: { spec.selector: { matchLabels: { app: web } } } }
  two ports without names: { create: { spec.ports: [{ port: 80 }, { port: 443 }] } }
  a low node port: { request: POST $collection, create: { metadata.name: other, spec.type: NodePort, 'spec.ports[0].nodePort': 8080 } }
  a node port without the type: { create: { 'spec.ports[0].nodePort': 30991 } }
  a quoted target: { create: { 'spec.ports[0].targetPort': '8080' } }
  protocol HTTP: { create: { 'spec.ports[0].protocol': HTTP } }
  none in small letters: { create: { spec.clusterIP: none } }
  a headless node port: { create: { spec.clusterIP: None, spec.type: NodePort } }
  an address outside: { create: { spec.clusterIP: 192.168.1.5 } }
  a URL as external name: { create: { spec.type: ExternalName, spec.externalName: 'https://example.com' } }
  local without the type: { create: { spec.externalTrafficPolicy: Local } }
  sticky: { create: { spec.sessionAffinity: ClientIP } }
  dual stack: { create: { spec.ipFamilyPolicy: RequireDualStack } }
  old hints: { create: { metadata.annotations: { service.kubernetes.io/topology-aware-hints: auto } } }
  a digit first: { create: { metadata.name: 2048-game } }
  back to ClusterIP: { given: { spec.type: LoadBalancer }, request: PATCH $object, body: { spec: { type: ClusterIP } } }
  to an external name: { request: PATCH $object, body: { spec: { type: ExternalName, externalName: example.com } } }
  patch the port: { request: PATCH $object, body: { spec: { ports: [{ port: 8080 }] } }, headers: { content-type: application/strategic-merge-patch+json } }
  replace without the address: { request: PUT $object, create: { 'spec.ports[0].port': 81 } }
  not sticky any more: { given: { spec.sessionAffinity: ClientIP }, request: PATCH $object, body: { spec: { sessionAffinity: None } } }
