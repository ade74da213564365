const formatCrd = (kind: string, plural: string) => `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: ${plural}.gateway.networking.k8s.io
  annotations:
    api-approved.kubernetes.io: unapproved, simplified for a course
spec:
  group: gateway.networking.k8s.io
  scope: Namespaced
  names: { kind: ${kind}, plural: ${plural} }
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          x-kubernetes-preserve-unknown-fields: true
`;

/** Example manifests for the Ingress lesson, as a map from path to content. */
export const gatewayExamples = {
  'examples/gateway-kinds.yaml': `# Simplified definitions of two Gateway API kinds, with no field validation.
# On a real cluster, use the project's official definitions:
# https://gateway-api.sigs.k8s.io
${formatCrd('Gateway', 'gateways')}---
${formatCrd('HTTPRoute', 'httproutes')}`,
  'examples/gateway-route.yaml': `# The team that runs the cluster provides the entry point.
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: { name: door }
spec:
  gatewayClassName: course
  listeners:
    - { name: http, protocol: HTTP, port: 8880 }
---
# The shop team decides where its requests go.
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: { name: shop }
spec:
  parentRefs:
    - name: door
  hostnames: [shop.localhost]
  rules:
    - matches:
        - path: { type: PathPrefix, value: / }
      backendRefs:
        - { name: old, port: 80, weight: 50 }
        - { name: new, port: 80, weight: 50 }
`,
} as const;
