/** `kubectl explain` descriptions for metadata types. See `../explain.ts` for the format. */
export const metaExplanations = {
  'meta/v1.ObjectMeta': {
    '': 'The metadata that every object has: its name, and everything else the cluster needs to find it and clean it up.',
    name: "The name of the object. It must be unique among objects of this kind in the namespace, and it can't be changed.",
    generateName:
      'A name prefix. If `name` is omitted, the server appends five random characters to this prefix.',
    namespace:
      "The namespace that the object belongs to. If omitted, kubectl uses your context's namespace. Some kinds, such as Node, have none.",
    uid: 'Distinguishes this object from every other one that has ever existed, even an earlier one with the same name. Set by the server.',
    resourceVersion:
      'Changes on every write. If you send a stale version, the server rejects your update because someone else changed the object first.',
    generation: 'Counts changes to the spec. Set by the server.',
    creationTimestamp:
      'CreationTimestamp is a timestamp of when the server first stored the object.',
    deletionTimestamp:
      "The time at which the object will or may be removed. If it's set, someone has deleted the object.",
    deletionGracePeriodSeconds: "How many seconds the object has to shut down after it's deleted.",
    labels:
      'Short key-value pairs, such as `app: web`, that selectors use to find objects. This is how a Service finds its Pods, for example.',
    annotations: 'Notes for people and tools. Selectors ignore them, so they can be long.',
    ownerReferences:
      'The objects that own this one. Once all its owners are gone, the cluster deletes it too.',
    finalizers:
      "Tasks that must finish before the object can be removed. If a deleted object won't go away, look here.",
    managedFields: 'Who set which field, and when. Server-side apply needs this.',
  },
  'meta/v1.OwnerReference': {
    '': 'Identifies the owner of an object.',
    apiVersion: 'The group and version of the owner, such as `apps/v1`.',
    kind: 'The kind of the owner, such as `ReplicaSet`.',
    name: 'The name of the owner.',
    uid: "The uid of the owner. A new object with the same name isn't the owner.",
    controller: 'Whether this owner manages the object. At most one owner does.',
    blockOwnerDeletion:
      'Whether deleting the owner with `--cascade=foreground` must wait for this object.',
  },
  'meta/v1.LabelSelector': {
    '': 'Selects objects by label. All conditions must hold. An empty selector matches everything.',
    matchLabels: 'Labels that an object must have, with exactly these values.',
    matchExpressions: 'Conditions that need more than an equality check.',
  },
  'meta/v1.LabelSelectorRequirement': {
    '': 'A condition on one label.',
    key: 'The name of the label.',
    operator: 'One of `In`, `NotIn`, `Exists` and `DoesNotExist`.',
    values: 'The values to compare with. `Exists` and `DoesNotExist` take none.',
  },
  'meta/v1.Condition': {
    '': "One aspect of an object's state, and when it last changed.",
    type: 'What the condition is about, such as `Ready`.',
    status: '`True`, `False` or `Unknown`.',
    reason: 'A one-word, machine-readable reason.',
    message: 'A human-readable explanation.',
    lastTransitionTime: 'When `status` last changed.',
  },
} as const;
