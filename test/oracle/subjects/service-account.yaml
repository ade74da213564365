manifest:
  apiVersion: v1
  kind: ServiceAccount
  metadata: { name: web }
  automountServiceAccountToken: false
  imagePullSecrets: [{ name: registry }]
  secrets: [{ name: token }]
cases:
  mountable secrets: { create: { 'metadata.annotations["kubernetes.io/enforce-mountable-secrets"]': 'true' } }
