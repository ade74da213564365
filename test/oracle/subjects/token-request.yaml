needs: [{ apiVersion: v1, kind: Secret, metadata: { name: key } }]
path: /api/v1/namespaces/$namespace/serviceaccounts/default/token
manifest:
  apiVersion: authentication.k8s.io/v1
  kind: TokenRequest
  metadata: {}
  spec:
    audiences: [vault]
    expirationSeconds: 7200
    boundObjectRef: { apiVersion: v1, kind: Secret, name: key }
