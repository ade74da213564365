apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: shops.florist.example }
spec:
  group: florist.example
  scope: Namespaced
  names: { plural: shops, singular: shop, kind: Shop }
  versions:
    - name: v1
      served: true
      storage: true
      schema: { openAPIV3Schema: { type: object } }
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: campaigns.florist.example }
spec:
  group: florist.example
  scope: Namespaced
  names: { plural: campaigns, singular: campaign, kind: Campaign }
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
  roses: |
    apiVersion: course.example/v1
    kind: Website
    metadata:
      name: roses
      namespace: florist
      ownerReferences:
        - apiVersion: florist.example/v1
          kind: Shop
          name: downtown
          uid: 5d1c7e0a-83b4-4f6e-9a27-c40e6b19f352
    spec:
      html: A dozen red roses
