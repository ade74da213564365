/** Types that all groups share. See `../type-table.ts` for the notation. */
export const metaTypes = {
  'meta/v1': `
ObjectMeta: name generateName namespace selfLink uid:~types.UID resourceVersion generation:int64 creationTimestamp:Time
  deletionTimestamp:Time deletionGracePeriodSeconds*:int64 labels{} annotations{} ownerReferences:OwnerReference[uid]
  finalizers[set] 17=managedFields:ManagedFieldsEntry[]
atomic OwnerReference: kind+^ 3=name+^ uid+^:~types.UID apiVersion+^ controller*:bool blockOwnerDeletion*:bool
ManagedFieldsEntry: manager operation:~ManagedFieldsOperationType apiVersion time:Time 6=fieldsType fieldsV1:FieldsV1
  subresource
ListMeta: selfLink resourceVersion continue remainingItemCount*:int64
Condition: type+^ status+^:~ConditionStatus observedGeneration:int64 lastTransitionTime+^:Time reason+^ message+^
atomic LabelSelector: matchLabels{} matchExpressions:LabelSelectorRequirement[]
LabelSelectorRequirement: key+^ operator+^:~LabelSelectorOperator values[]
FieldSelectorRequirement: key+^ operator+^:~FieldSelectorOperator values[]
kind Status: metadata+:ListMeta status message reason:~StatusReason details:StatusDetails code:int32
StatusDetails: name group kind causes:StatusCause[] retryAfterSeconds:int32 uid:~types.UID
StatusCause: reason:~CauseType message field
kind DeleteOptions: gracePeriodSeconds*:int64 preconditions:Preconditions orphanDependents*:bool
  propagationPolicy*:~DeletionPropagation dryRun[] ignoreStoreReadErrorWithClusterBreakingPotential*:bool
Preconditions: uid*:~types.UID resourceVersion*
WatchEvent: type^ object^:RawExtension
kind PartialObjectMetadata: metadata+:ObjectMeta
kind PartialObjectMetadataList: metadata+:ListMeta items+:PartialObjectMetadata[]
kind TableOptions: includeObject:~IncludeObjectPolicy
`,
};
