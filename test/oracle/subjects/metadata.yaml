manifest:
  apiVersion: v1
  kind: ConfigMap
  metadata:
    name: settings
    labels: { app: web, example.com/tier: front }
    annotations: { example.com/note: text }
    finalizers: [example.com/keep]
    ownerReferences:
      - apiVersion: apps/v1
        kind: Deployment
        name: web
        uid: 11111111-1111-4111-8111-111111111111
        controller: true
        blockOwnerDeletion: true
  data: { color: blue }
vary: [metadata]
cases:
  a generated name: { create: { metadata.name: null, metadata.generateName: generated- } }
  a name and a generated one: { create: { metadata.generateName: generated- } }
  a wrong beginning of a name: { create: { metadata.generateName: Wrong_ } }
  a wrong beginning and no name: { create: { metadata.name: null, metadata.generateName: Wrong-generated- } }
  a name with a slash: { create: { metadata.name: a/b } }
  a name of dots: { create: { metadata.name: .. } }
  a name with a percent sign: { create: { metadata.name: a%b } }
  another namespace: { create: { metadata.namespace: default } }
  a version: { create: { metadata.resourceVersion: '5' }, request: POST $collection }
  a uid: { create: { metadata.uid: mine } }
  a generation: { create: { metadata.generation: 7 } }
  a negative generation: { create: { metadata.generation: -1 } }
  a time of creation: { create: { metadata.creationTimestamp: '2020-01-01T00:00:00Z' } }
  a wrong time: { create: { metadata.creationTimestamp: yesterday } }
  a time of deletion: { create: { metadata.deletionTimestamp: '2020-01-01T00:00:00Z' } }
  a link: { create: { metadata.selfLink: /here } }
  a label with a wrong key: { create: { 'metadata.labels["a b"]': x } }
  a label with two slashes: { create: { 'metadata.labels["a/b/c"]': x } }
  a label with an empty prefix: { create: { 'metadata.labels["/b"]': x } }
  a label with a wrong prefix: { create: { 'metadata.labels["A_/b"]': x } }
  a label with a long key: { create: { 'metadata.labels["$repeat(a,64)"]': x } }
  a label that is a number: { create: { metadata.labels.app: 1 } }
  a label that is null: { create: { metadata.labels.app: $null } }
  an annotation with a wrong key: { create: { 'metadata.annotations["a b"]': x } }
  an annotation with capitals: { create: { 'metadata.annotations["Example.com/A"]': x } }
  large annotations: { create: { metadata.annotations.a: '$repeat(a,262145)' } }
  large annotations in bytes: { create: { metadata.annotations.a: '$repeat(ä,140000)' } }
  standard finalizers: { create: { metadata.finalizers: [kubernetes, orphan] } }
  finalizers that exclude each other: { create: { metadata.finalizers: [orphan, foregroundDeletion] } }
  a finalizer twice: { create: { metadata.finalizers: [a.b/c, a.b/c] } }
  two controllers:
    create:
      metadata.ownerReferences[1]: { apiVersion: v1, kind: Pod, name: b, uid: b, controller: true }
  an event as the owner:
    create:
      metadata.ownerReferences: [{ apiVersion: v1, kind: Event, name: b, uid: b }]
  an owner with a wrong version: { create: { 'metadata.ownerReferences[0].apiVersion': a/b/c } }
  an owner twice:
    create:
      metadata.ownerReferences: [&owner { apiVersion: v1, kind: Pod, name: b, uid: b }, *owner]
  another uid: { update: { metadata.uid: other } }
  no uid: { update: { metadata.uid: null } }
  an old version: { update: { metadata.resourceVersion: '1' } }
  a version that is no number: { update: { metadata.resourceVersion: x } }
  no version: { update: { metadata.resourceVersion: null } }
  another time of creation: { update: { metadata.creationTimestamp: '2020-01-01T00:00:00Z' } }
  a deletion by update: { update: { metadata.deletionTimestamp: '2020-01-01T00:00:00Z' } }
  a grace period by update: { update: { metadata.deletionGracePeriodSeconds: 5 } }
  a move: { update: { metadata.namespace: default } }
  a new name by patch: { request: PATCH $object, body: { metadata: { name: other } } }
  a move by patch: { request: PATCH $object, body: { metadata: { namespace: default } } }
  a new uid by patch: { request: PATCH $object, body: { metadata: { uid: other } } }
  a new kind by patch: { request: PATCH $object, body: { kind: Secret } }
  delete what a finalizer holds: { request: DELETE $object }
  a new finalizer during deletion:
    before: [{ request: DELETE $object }]
    update: { 'metadata.finalizers[1]': example.com/more }
  the last finalizer goes:
    before: [{ request: DELETE $object }]
    update: { metadata.finalizers: null }
