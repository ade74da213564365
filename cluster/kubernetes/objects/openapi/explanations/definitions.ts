/** Texts for `kubectl explain` about resources that people define. `../explain.ts` says how to read this. */
export const definitionExplanations = {
  'apiextensions.k8s.io/v1.CustomResourceDefinition': {
    '': 'Defines a resource of your own. Clients can then create, watch and delete its objects as those of any other resource.',
    spec: 'What the resource is called, and what its objects look like.',
  },
  'apiextensions.k8s.io/v1.CustomResourceDefinitionSpec': {
    group:
      'The group of the resource, such as `example.com`. The name of the definition must be `<names.plural>.<group>`.',
    names: 'What clients call the resource and its objects.',
    scope: '`Namespaced` if each object is in a namespace, or else `Cluster`.',
    versions:
      'The versions of the resource. The server stores each object in one of them, and converts it for clients that ask for another one.',
    conversion:
      'How an object gets from one version to another. By default, only its `apiVersion` changes.',
  },
  'apiextensions.k8s.io/v1.CustomResourceDefinitionNames': {
    plural: 'The name in URLs, in lower case: `databases`.',
    singular: 'The name of one object, for kubectl. The default is the kind in lower case.',
    shortNames: 'Shorter names for kubectl, such as `db`.',
    kind: 'What objects say in their field `kind`: `Database`.',
    listKind: 'The kind of a list. The default is the kind with `List` behind it.',
    categories: 'Groups of resources that kubectl gets at once, such as `all`.',
  },
  'apiextensions.k8s.io/v1.CustomResourceDefinitionVersion': {
    name: 'The name of the version, such as `v1` or `v1beta1`.',
    served: 'If false, clients cannot use this version.',
    storage: 'If true, the server stores objects in this version. That must be one of them.',
    schema: 'Which fields the objects have. The server refuses objects that do not fit.',
    subresources: 'Parts of an object with a URL of their own: `status` and `scale`.',
    additionalPrinterColumns: 'What `kubectl get` shows of each object.',
    selectableFields: 'Fields by which clients can choose objects.',
    deprecated: 'If true, clients that use this version get a warning.',
    deprecationWarning: 'The text of this warning.',
  },
  'apiextensions.k8s.io/v1.CustomResourceValidation': {
    openAPIV3Schema: 'The schema of the whole object, in the words of OpenAPI v3.',
  },
  'apiextensions.k8s.io/v1.CustomResourceColumnDefinition': {
    name: 'The head of the column.',
    type: '`string`, `integer`, `number`, `boolean` or `date`.',
    jsonPath: 'Where the value is in the object, such as `.spec.replicas`.',
    priority: 'Columns with a number above 0 are shown with `-o wide` only.',
  },
} as const;
