# Options, bodies and patches, which all kinds share.
manifest:
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: web, labels: { app: web } }
  spec:
    selector: { matchLabels: { app: web } }
    template:
      metadata: { labels: { app: web } }
      spec:
        containers: [{ name: web, image: 'nginx:1.27' }]
vary: []
cases:
  get: { request: GET $object }
  get what is missing: { request: GET $collection/other }
  get with a wrong version: { request: GET $object?resourceVersion=x }
  get a missing subresource: { request: GET $object/other }
  get a missing resource: { request: GET /apis/apps/v1/others }
  get a missing group: { request: GET /apis/other/v1/others }
  get a missing version: { request: GET /apis/apps/v2/deployments }
  get without a namespace: { request: GET /apis/apps/v1/deployments/web }
  get nodes in a namespace: { request: GET /api/v1/namespaces/$namespace/nodes }
  get in an unknown form: { request: GET $object, headers: { accept: text/html } }
  get only metadata:
    request: GET $object
    headers: { accept: application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=v1 }
  get the size: { request: GET $object/scale }
  list: { request: GET $collection }
  list nothing: { request: GET $collection?labelSelector=app%3Dother }
  list by a broken label selector: { request: GET $collection?labelSelector=a%20b }
  list by an open set: { request: GET $collection?labelSelector=a%20in%20(b }
  list by a wrong label: { request: GET $collection?labelSelector=a%3D-b }
  list by an unknown field: { request: GET $collection?fieldSelector=spec.replicas%3D1 }
  list by a broken field selector: { request: GET $collection?fieldSelector=a }
  list with a wrong limit: { request: GET $collection?labelSelector=no&limit=x }
  list with a negative limit: { request: GET $collection?labelSelector=no&limit=-1 }
  list with a wrong token: { request: GET $collection?continue=x }
  list with a wrong version: { request: GET $collection?resourceVersion=x }
  list with a match and no version: { request: GET $collection?resourceVersionMatch=Exact }
  list with a wrong match: { request: GET $collection?resourceVersionMatch=x&resourceVersion=1 }
  list exactly any version: { request: GET $collection?resourceVersionMatch=Exact&resourceVersion=0 }
  list with first events: { request: GET $collection?sendInitialEvents=true }
  list with a wrong timeout: { request: GET $collection?labelSelector=no&timeoutSeconds=x }
  watch: { request: GET $collection?watch=true&timeoutSeconds=1, ignore: [object.metadata.managedFields] }
  watch with a lone match: { request: GET $collection?watch=true&resourceVersionMatch=NotOlderThan&timeoutSeconds=1 }
  watch with a wrong version: { request: GET $collection?watch=true&resourceVersion=x&timeoutSeconds=1 }
  create twice: { given: {}, create: {} }
  create at a name: { request: POST $object, create: {} }
  create without a namespace: { request: POST /apis/apps/v1/deployments, create: {} }
  create in a missing namespace: { request: POST /apis/apps/v1/namespaces/missing/deployments, create: {} }
  create with a wrong dry run: { request: POST $collection?dryRun=true, create: {} }
  create with a wrong validation: { create: {}, query: fieldValidation=x }
  create with a long manager: { create: {}, query: 'fieldManager=$repeat(a,129)' }
  create with an unprintable manager: { create: {}, query: fieldManager=a%01 }
  create without a body: { request: POST $collection }
  create from broken JSON: { request: POST $collection, body: '{"a":' }
  create from a list: { request: POST $collection, body: '[]' }
  create from text: { create: {}, headers: { content-type: text/plain } }
  create from broken YAML: { request: POST $collection, body: 'a: [', headers: { content-type: application/yaml } }
  create without a kind: { create: { kind: null, apiVersion: null } }
  create another kind: { create: { kind: StatefulSet } }
  create an unknown kind: { create: { kind: Other } }
  create a kind of another group: { create: { apiVersion: v1, kind: Pod } }
  create an old version: { create: { apiVersion: extensions/v1beta1 } }
  create in the core group: { create: { apiVersion: v1 } }
  create with a status: { create: { status.replicas: 3 } }
  a field on which nothing acts: { create: { spec.template.spec.hostIPC: true } }
  a fraction: { create: { spec.replicas: 1.5 } }
  a number that is too large: { create: { spec.replicas: 2147483648 } }
  a list for a number: { create: { spec.replicas: [] } }
  an object for a list: { create: { spec.template.spec.containers: {} } }
  a wrong type in an inlined field: { create: { spec.template.spec.volumes: [{ name: a, emptyDir: x }] } }
  a wrong type deep in inlined fields: { create: { spec.template.spec.volumes: [{ name: a, configMap: { name: 1 } }] } }
  a switch for a number or a text: { create: { spec.strategy.rollingUpdate.maxSurge: true } }
  a wrong quantity: { create: { 'spec.template.spec.containers[0].resources.limits.cpu': much } }
  a wrong suffix: { create: { 'spec.template.spec.containers[0].resources.limits.memory': 1GB } }
  an unknown field: { create: &unknown { spec.replica: 1, 'spec.template.spec.containers[0].Image': a } }
  an unknown field, strict: { create: *unknown, query: fieldValidation=Strict }
  an unknown field, ignored: { create: *unknown, query: fieldValidation=Ignore }
  an unknown field in an invalid object: { create: { spec.replica: 1, spec.replicas: -1 } }
  an unknown field in an update: { update: *unknown }
  an unknown field in an update, strict: { update: *unknown, query: fieldValidation=Strict }
  a field twice: &twice
    request: POST /api/v1/namespaces/$namespace/configmaps?dryRun=All
    body: '{"metadata":{"name":"a","name":"b"},"other":1,"data":{"a":"1","a":"2"}}'
  a field twice, strict: { <<: *twice, query: fieldValidation=Strict }
  a field twice, ignored: { <<: *twice, query: fieldValidation=Ignore }
  a field twice in YAML: &twiceInYaml
    request: POST /api/v1/namespaces/$namespace/configmaps?dryRun=All
    headers: { content-type: application/yaml }
    body: "metadata:\n  name: a\n  name: b\n"
  a field twice in YAML, strict: { <<: *twiceInYaml, query: fieldValidation=Strict }
  update what is missing: { request: PUT $collection/other, create: { metadata.name: other } }
  update a collection: { request: PUT $collection, update: {} }
  update with a wrong dry run: { request: PUT $object?dryRun=true, update: {} }
  update with a wrong validation: { update: {}, query: fieldValidation=x }
  merge: { request: PATCH $object, body: { spec: { replicas: 2 } } }
  merge nothing: { request: PATCH $object, body: {} }
  merge into what is missing: { request: PATCH $collection/other, body: {} }
  merge into a collection: { request: PATCH $collection, body: {} }
  merge a wrong type: { request: PATCH $object, body: { spec: { replicas: x } } }
  merge an unknown field: { request: PATCH $object, body: { spec: { replica: 1 } } }
  merge an unknown field, strict: { request: PATCH $object?fieldValidation=Strict, body: { spec: { replica: 1 } } }
  merge a field twice: { request: PATCH $object, body: '{"spec":{"replicas":2,"replicas":3}}' }
  merge broken JSON: { request: PATCH $object, body: '{' }
  merge a list: { request: PATCH $object, body: [] }
  merge with force: { request: PATCH $object?force=true, body: {} }
  merge with a wrong dry run: { request: PATCH $object?dryRun=true, body: {} }
  merge at an old version: { request: PATCH $object, body: { metadata: { resourceVersion: '1' } } }
  patch in an unknown way: { request: PATCH $object, body: {}, headers: { content-type: application/json } }
  add below an empty field: &operations
    request: PATCH $object
    headers: { content-type: application/json-patch+json }
    body: [{ op: add, path: /spec/template/spec/containers/0/resources/limits, value: { cpu: 1 } }]
  replace below what is missing: { <<: *operations, body: [{ op: replace, path: /spec/a/b, value: 1 }] }
  remove what is missing: { <<: *operations, body: [{ op: remove, path: /spec/a }] }
  a test that fails: { <<: *operations, body: [{ op: test, path: /spec/replicas, value: 5 }] }
  an unknown operation: { <<: *operations, body: [{ op: other, path: /spec }] }
  an object for operations: { <<: *operations, body: { spec: {} } }
  a strategic patch without the key: &strategic
    request: PATCH $object
    headers: { content-type: application/strategic-merge-patch+json }
    body: { spec: { template: { spec: { containers: [{ image: a }] } } } }
  a strategic patch with a wrong type: { <<: *strategic, body: { spec: { replicas: x } } }
  a strategic patch with an unknown field: { <<: *strategic, body: { spec: { replica: 1 } } }
  a strategic patch with a wrong directive: { <<: *strategic, body: { spec: { $patch: other } } }
  a strategic patch that is a list: { <<: *strategic, body: [] }
  apply what is new: &apply
    request: PATCH $object?fieldManager=mine
    headers: { content-type: application/apply-patch+yaml }
    create: {}
  apply without a manager: { <<: *apply, request: PATCH $object }
  apply without a kind: { <<: *apply, create: { kind: null, apiVersion: null } }
  apply an unknown field: { <<: *apply, create: { spec.replica: 1 } }
  apply a wrong type: { <<: *apply, create: { spec.replicas: x } }
  apply another name: { <<: *apply, given: {}, create: { metadata.name: other } }
  apply with owners of fields: { <<: *apply, create: { metadata.managedFields: [{ manager: a }] } }
  apply against another manager: { <<: *apply, given: {}, create: { spec.replicas: 2 } }
  apply with force: { <<: *apply, given: {}, create: { spec.replicas: 2 }, query: force=true }
  delete: { request: DELETE $object }
  delete what is missing: { request: DELETE $collection/other }
  delete in the foreground: { request: DELETE $object?propagationPolicy=Foreground }
  delete and orphan: { request: DELETE $object?propagationPolicy=Orphan }
  delete and orphan in old words: { request: DELETE $object?orphanDependents=true }
  delete in the foreground and in old words: { request: DELETE $object?orphanDependents=true&propagationPolicy=Foreground }
  delete what is held, in old words: { given: { metadata.finalizers: [a.b/c] }, request: DELETE $object?orphanDependents=false }
  delete with a wrong policy: { request: DELETE $object?propagationPolicy=x }
  delete with a negative grace period: { request: DELETE $object?gracePeriodSeconds=-1 }
  delete with a wrong grace period: { request: DELETE $object?gracePeriodSeconds=x }
  delete with a wrong dry run: { request: DELETE $object?dryRun=x }
  delete another uid: { request: DELETE $object, body: { preconditions: { uid: other } } }
  delete another version: { request: DELETE $object, body: { preconditions: { resourceVersion: '1' } } }
  delete with a broken body: { request: DELETE $object, body: '{' }
  delete the status: { request: DELETE $object/status }
  delete all: { request: DELETE $collection }
  delete all in all namespaces: { request: DELETE /apis/apps/v1/deployments?labelSelector=nothing%3Dat-all&dryRun=All }
