/**
 * Types in the storage, node, coordination, events and metrics groups. See `../type-table.ts` for
 * the notation.
 */
export const nodeTypes = {
  'storage.k8s.io/v1': `
kind CSIDriver: metadata+:ObjectMeta spec+^:CSIDriverSpec
kind CSINode: metadata+:ObjectMeta spec+^:CSINodeSpec
kind CSIStorageCapacity: metadata+:ObjectMeta nodeTopology:LabelSelector storageClassName+^ capacity:Quantity
  maximumVolumeSize:Quantity
kind StorageClass: metadata+:ObjectMeta provisioner+^ parameters{} reclaimPolicy*:~PersistentVolumeReclaimPolicy
  mountOptions[] allowVolumeExpansion*:bool volumeBindingMode*:~VolumeBindingMode allowedTopologies:TopologySelectorTerm[]
kind VolumeAttachment: metadata+:ObjectMeta spec+^:VolumeAttachmentSpec status+:VolumeAttachmentStatus
kind VolumeAttributesClass: metadata+:ObjectMeta driverName+^ parameters{}
CSIDriverSpec: attachRequired*:bool podInfoOnMount*:bool volumeLifecycleModes:~VolumeLifecycleMode[/set]
  storageCapacity*:bool fsGroupPolicy*:~FSGroupPolicy tokenRequests:TokenRequest[] requiresRepublish*:bool
  seLinuxMount*:bool nodeAllocatableUpdatePeriodSeconds*:int64
TokenRequest: audience+^ expirationSeconds*:int64
CSINodeSpec: drivers+^:CSINodeDriver[name]
CSINodeDriver: name+^ nodeID+^ topologyKeys+[] allocatable:VolumeNodeResources
VolumeNodeResources: count*:int32
VolumeAttachmentSpec: attacher+^ source+^:VolumeAttachmentSource nodeName+^
VolumeAttachmentSource: persistentVolumeName* inlineVolumeSpec:PersistentVolumeSpec
VolumeAttachmentStatus: attached+^:bool attachmentMetadata{} attachError:VolumeError detachError:VolumeError
VolumeError: time+:Time message errorCode*:int32
`,
  'node.k8s.io/v1': `
kind RuntimeClass: metadata+:ObjectMeta handler+^ overhead:Overhead scheduling:Scheduling
Overhead: podFixed:Quantity{}
Scheduling: nodeSelector{}!atomic tolerations:Toleration[]
`,
  'coordination.k8s.io/v1': `
kind Lease: metadata+:ObjectMeta spec+:LeaseSpec
LeaseSpec: holderIdentity* leaseDurationSeconds*:int32 acquireTime:MicroTime renewTime:MicroTime leaseTransitions*:int32
  strategy*:~CoordinatedLeaseStrategy preferredHolder*
`,
  'events.k8s.io/v1': `
kind Event: metadata+:ObjectMeta eventTime+^:MicroTime series:EventSeries reportingController reportingInstance action
  reason regarding+:ObjectReference related:ObjectReference note type deprecatedSource+:EventSource
  deprecatedFirstTimestamp+:Time deprecatedLastTimestamp+:Time deprecatedCount:int32
`,
  'metrics.k8s.io/v1beta1': `
kind NodeMetrics: metadata:ObjectMeta timestamp:Time window:Duration usage:Quantity{}
kind PodMetrics: metadata:ObjectMeta timestamp:Time window:Duration containers:ContainerMetrics[]
ContainerMetrics: name usage:Quantity{}
`,
};
