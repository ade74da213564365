manifest:
  apiVersion: networking.k8s.io/v1
  kind: IngressClass
  metadata: { name: sample-ingress-class }
  spec:
    controller: example.com/router
    parameters: { apiGroup: example.com, kind: Settings, name: usual, scope: Namespace, namespace: elsewhere }
cases:
  a wrong domain: { create: { spec.controller: a_b/router } }
  a wrong path: { create: { spec.controller: example.com/a b } }
