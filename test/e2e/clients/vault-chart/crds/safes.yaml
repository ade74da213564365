apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: safes.example.com }
spec:
  group: example.com
  scope: Namespaced
  names: { plural: safes, kind: Safe }
  versions:
    - name: v1
      served: true
      storage: true
      subresources: { status: {} }
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec:
              type: object
              properties:
                limit: { type: integer, default: 10 }
                serial: { type: integer, format: int64, maximum: 9223372036854775807 }
                options: { type: object, properties: { alarm: { type: boolean, default: true } } }
                boxes:
                  type: array
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [name]
                  items:
                    type: object
                    required: [name]
                    properties: { name: { type: string }, size: { type: integer }, color: { type: string, default: gray } }
