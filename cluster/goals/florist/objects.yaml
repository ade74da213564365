apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: stalls.florist.example }
spec:
  group: florist.example
  scope: Namespaced
  names: { plural: stalls, singular: stall, kind: Stall }
  versions:
    - name: v1
      served: true
      storage: true
      schema: { openAPIV3Schema: { type: object } }
---
apiVersion: v1
kind: ConfigMap
metadata: { name: backup }
data:
  secret: |
    apiVersion: v1
    kind: Secret
    metadata:
      name: supplier
      namespace: florist
      ownerReferences:
        - apiVersion: florist.example/v1
          kind: Stall
          name: roses
          uid: 5d1c7e0a-83b4-4f6e-9a27-c40e6b19f352
    data:
      password: Zm9yZ2V0LW1lLW5vdA==
