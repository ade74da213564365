/** The types that all groups share. `../type-table.ts` says how to read this. */
export const metaTypes = {
  'meta/v1': `
ObjectMeta: name generateName namespace selfLink uid resourceVersion generation:int64 creationTimestamp:Time
  deletionTimestamp:Time deletionGracePeriodSeconds:int64 labels{} annotations{} ownerReferences:OwnerReference[uid]
  finalizers[set] 17=managedFields:ManagedFieldsEntry[]
atomic OwnerReference: kind 3=name uid apiVersion controller:bool blockOwnerDeletion:bool
ManagedFieldsEntry: manager operation apiVersion time:Time 6=fieldsType fieldsV1:FieldsV1 subresource
ListMeta: selfLink resourceVersion continue remainingItemCount:int64
Condition: type status observedGeneration:int64 lastTransitionTime:Time reason message
atomic LabelSelector: matchLabels{} matchExpressions:LabelSelectorRequirement[]
LabelSelectorRequirement: key operator values[]
FieldSelectorRequirement: key operator values[]
kind Status: metadata:ListMeta status message reason details:StatusDetails code:int32
StatusDetails: name group kind causes:StatusCause[] retryAfterSeconds:int32 uid
StatusCause: reason message field
kind DeleteOptions: gracePeriodSeconds:int64 preconditions:Preconditions orphanDependents:bool propagationPolicy dryRun[]
  ignoreStoreReadErrorWithClusterBreakingPotential:bool
Preconditions: uid resourceVersion
WatchEvent: type object:RawExtension
kind PartialObjectMetadata: metadata:ObjectMeta
kind PartialObjectMetadataList: metadata:ListMeta items:PartialObjectMetadata[]
kind TableOptions: includeObject
`,
};
