manifest:
  apiVersion: networking.k8s.io/v1
  kind: Ingress
  metadata: { name: web }
  spec:
    ingressClassName: nginx
    defaultBackend: { resource: { apiGroup: example.com, kind: Bucket, name: pages } }
    tls: [{ hosts: [example.com], secretName: web-tls }]
    rules:
      - host: example.com
        http:
          paths: [{ path: /shop, pathType: Prefix, backend: { service: { name: web, port: { number: 80 } } } }]
status:
  loadBalancer: { ingress: [{ ip: 192.0.2.1, hostname: example.com }] }
cases:
  nothing to route: { create: { spec.rules: null, spec.defaultBackend: null } }
  an address for a host: { create: { 'spec.rules[0].host': 192.0.2.1 } }
  a wildcard: { create: { 'spec.rules[0].host': '*.example.com' } }
  a wildcard inside: { create: { 'spec.rules[0].host': 'a.*.com', 'spec.tls[0].hosts': ['*'] } }
  odd paths: { create: { 'spec.rules[0].http.paths[0].path': /a//b/../%2f/.. } }
  a pattern: { create: { 'spec.rules[0].http.paths[0].path': '/a(/|$)(.*)' } }
  a free path: { create: { 'spec.rules[0].http.paths[0].path': null, 'spec.rules[0].http.paths[0].pathType': ImplementationSpecific } }
  a relative free path: { create: { 'spec.rules[0].http.paths[0].path': a, 'spec.rules[0].http.paths[0].pathType': ImplementationSpecific } }
  two backends: { create: { spec.defaultBackend.service: { name: web, port: { number: 80 } } } }
  a name and a number: { create: { 'spec.rules[0].http.paths[0].backend.service.port.name': http } }
  a wrong name of a port: { create: { 'spec.rules[0].http.paths[0].backend.service.port': { name: '80' } } }
  two classes: { create: { 'metadata.annotations["kubernetes.io/ingress.class"]': other } }
  one class twice: { create: { 'metadata.annotations["kubernetes.io/ingress.class"]': nginx } }
  a class of old: { create: { spec.ingressClassName: null, 'metadata.annotations["kubernetes.io/ingress.class"]': nginx } }
