manifest:
  apiVersion: apiextensions.k8s.io/v1
  kind: CustomResourceDefinition
  metadata: { name: samples.definitions.example.com }
  spec:
    group: definitions.example.com
    scope: Namespaced
    names: { plural: samples, singular: sample, kind: Sample, shortNames: [smpl], categories: [examples] }
    versions:
      - name: v1
        served: true
        storage: true
        additionalPrinterColumns: [{ name: Size, type: integer, format: int32, jsonPath: .spec.size }]
        subresources: { status: {}, scale: { specReplicasPath: .spec.size, statusReplicasPath: .status.size, labelSelectorPath: .status.selector } }
        schema:
          openAPIV3Schema:
            type: object
            properties: { spec: { type: object, properties: { size: { type: integer } } } }
skip: ['spec.versions[0].schema.openAPIV3Schema']
ignore: [metadata.managedFields, status]
# The real server drops the connection for selectable fields without a schema, so they are not varied.
cases:
  a selectable field: { create: { 'spec.versions[0].selectableFields': [{ jsonPath: .spec.size }] } }
  wrong selectable fields:
    create: { 'spec.versions[0].selectableFields': [{ jsonPath: .spec.size }, { jsonPath: .spec.size }, { jsonPath: .spec }, { jsonPath: .spec.other }, {}] }
