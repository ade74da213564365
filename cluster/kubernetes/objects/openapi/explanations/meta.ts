/** Texts for `kubectl explain` about metadata. `../explain.ts` says how to read this. */
export const metaExplanations = {
  'meta/v1.ObjectMeta': {
    '': 'What every object has: a name, and what else the cluster must know to find it and to clean it up.',
    name: 'The name of the object. No other object of this kind in the same namespace can have it, and it cannot change.',
    generateName:
      'The beginning of a name. If `name` is missing, the server adds five random characters to it.',
    namespace:
      'The namespace in which the object lives. Without it, kubectl uses the namespace of your context. Some kinds, such as Node, have none.',
    uid: 'Tells this object from all others that ever existed, even from an earlier one with the same name. The server sets it.',
    resourceVersion:
      'Changes with each write. If you send an old one, the server refuses your update, because somebody else was faster.',
    generation: 'Counts how often the spec changed. The server sets it.',
    creationTimestamp:
      'CreationTimestamp is a timestamp of when the server stored the object for the first time.',
    deletionTimestamp:
      'When the object will be gone, or could be. If it is there, somebody has deleted the object.',
    deletionGracePeriodSeconds:
      'How many seconds the object gets to end after somebody deleted it.',
    labels:
      'Short facts about the object, such as `app: web`. Selectors find objects by them, for example a Service its Pods.',
    annotations: 'Notes for people and tools. Selectors do not look at them, so they can be long.',
    ownerReferences:
      'The objects to which this one belongs. When all owners are gone, the cluster deletes it, too.',
    finalizers:
      'Names of tasks that must be done before the object can go. If a deleted object stays, look here.',
    managedFields: 'Who set which field, and when. Server-side apply needs this.',
  },
  'meta/v1.OwnerReference': {
    '': 'Names an object to which another one belongs.',
    apiVersion: 'The group and version of the owner, such as `apps/v1`.',
    kind: 'The kind of the owner, such as `ReplicaSet`.',
    name: 'The name of the owner.',
    uid: 'The uid of the owner. A new object with the same name is not the owner.',
    controller: 'Whether the owner is the one that manages this object. There is at most one.',
    blockOwnerDeletion:
      'Whether the owner must wait for this object when somebody deletes it with `--cascade=foreground`.',
  },
  'meta/v1.LabelSelector': {
    '': 'Finds objects by their labels. All conditions must hold. An empty selector finds everything.',
    matchLabels: 'Labels that an object must have, with exactly these values.',
    matchExpressions: 'Conditions for which equal values are not enough.',
  },
  'meta/v1.LabelSelectorRequirement': {
    '': 'A condition for one label.',
    key: 'The name of the label.',
    operator: 'One of `In`, `NotIn`, `Exists` and `DoesNotExist`.',
    values: 'The values that are meant. `Exists` and `DoesNotExist` take none.',
  },
  'meta/v1.Condition': {
    '': 'One fact about the state of an object, and since when it is so.',
    type: 'What the condition is about, such as `Ready`.',
    status: '`True`, `False` or `Unknown`.',
    reason: 'One word for the reason, for programs.',
    message: 'The reason in a sentence, for people.',
    lastTransitionTime: 'When `status` changed for the last time.',
  },
} as const;
