/** `kubectl explain` descriptions for CRDs. See `../explain.ts` for the format. */
export const crdExplanations = {
  'apiextensions.k8s.io/v1.CustomResourceDefinition': {
    '': 'Defines a custom resource. Clients can then create, watch and delete its objects just like those of any other resource.',
    spec: 'What the resource is called, and what its objects look like.',
  },
  'apiextensions.k8s.io/v1.CustomResourceDefinitionSpec': {
    group:
      'The API group of the resource, such as `example.com`. The definition must be named `<names.plural>.<group>`.',
    names: 'The names that clients use for the resource and its objects.',
    scope: '`Namespaced` if each object belongs to a namespace, otherwise `Cluster`.',
    versions:
      'The versions of the resource. The server stores objects in one version and converts them for clients that request another.',
    conversion:
      'How objects are converted between versions. By default, only `apiVersion` changes.',
  },
  'apiextensions.k8s.io/v1.CustomResourceDefinitionNames': {
    plural: 'The lowercase name used in URLs, such as `databases`.',
    singular: 'The singular name, for kubectl. Defaults to the kind in lowercase.',
    shortNames: 'Shorter names for kubectl, such as `db`.',
    kind: "The value of each object's `kind` field, such as `Database`.",
    listKind: 'The kind of a list of these objects. Defaults to the kind followed by `List`.',
    categories: 'Groups of resources that kubectl can get together, such as `all`.',
  },
  'apiextensions.k8s.io/v1.CustomResourceDefinitionVersion': {
    name: 'The name of the version, such as `v1` or `v1beta1`.',
    served: "If false, clients can't use this version.",
    storage:
      'If true, the server stores objects in this version. Exactly one version must set this.',
    schema: "The fields that the objects have. The server rejects objects that don't match.",
    subresources: 'Parts of an object that have their own URL: `status` and `scale`.',
    additionalPrinterColumns: 'The columns that `kubectl get` shows for each object.',
    selectableFields: 'Fields that clients can use in field selectors.',
    deprecated: 'If true, clients that use this version get a warning.',
    deprecationWarning: 'The text of the deprecation warning.',
  },
  'apiextensions.k8s.io/v1.CustomResourceValidation': {
    openAPIV3Schema: 'The OpenAPI v3 schema for the whole object.',
  },
  'apiextensions.k8s.io/v1.CustomResourceColumnDefinition': {
    name: 'The column heading.',
    type: '`string`, `integer`, `number`, `boolean` or `date`.',
    jsonPath: 'The path to the value in the object, such as `.spec.replicas`.',
    priority: 'Columns with a priority above 0 are shown only with `-o wide`.',
  },
} as const;
