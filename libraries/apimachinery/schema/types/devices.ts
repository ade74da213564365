/**
 * The types of Dynamic Resource Allocation. See `../type-table.ts` for the notation. Upstream also
 * merges `status.devices` by `shareID`, an alpha field that's never stored here.
 */
export const deviceTypes = {
  'resource.k8s.io/v1': `
kind DeviceClass: metadata+:ObjectMeta spec+^:DeviceClassSpec
DeviceClassSpec: selectors:DeviceSelector[] config:DeviceClassConfiguration[] 4=extendedResourceName*
DeviceSelector: cel:CELDeviceSelector
CELDeviceSelector: expression+^
DeviceClassConfiguration: ...DeviceConfiguration
DeviceConfiguration: opaque:OpaqueDeviceConfiguration
OpaqueDeviceConfiguration: driver+^ parameters+^:RawExtension
kind ResourceSlice: metadata+:ObjectMeta spec+^:ResourceSliceSpec
ResourceSliceSpec: driver+^ pool+^:ResourcePool nodeName* nodeSelector:NodeSelector allNodes*:bool devices+:Device[]
  perDeviceNodeSelection*:bool sharedCounters:CounterSet[]
ResourcePool: name+^ generation+^:int64 resourceSliceCount+^:int64
Device: name+^ attributes:DeviceAttribute{} capacity:DeviceCapacity{} consumesCounters:DeviceCounterConsumption[]
  nodeName* nodeSelector:NodeSelector allNodes*:bool taints:DeviceTaint[] bindsToNode*:bool bindingConditions[]
  bindingFailureConditions[] allowMultipleAllocations*:bool
DeviceAttribute: 2=int*:int64 bool*:bool string* version*
DeviceCapacity: value+^:Quantity requestPolicy:CapacityRequestPolicy
CapacityRequestPolicy: default:Quantity 3=validValues:Quantity[] validRange:CapacityRequestPolicyRange
CapacityRequestPolicyRange: min^:Quantity max:Quantity step:Quantity
CounterSet: name+^ counters^:Counter{}
Counter: value+^:Quantity
DeviceCounterConsumption: counterSet+^ counters^:Counter{}
DeviceTaint: key+^ value effect+^:~DeviceTaintEffect timeAdded:Time
kind ResourceClaim: metadata+:ObjectMeta spec+^:ResourceClaimSpec status+:ResourceClaimStatus
ResourceClaimSpec: devices+:DeviceClaim
DeviceClaim: requests+:DeviceRequest[] constraints:DeviceConstraint[] config:DeviceClaimConfiguration[]
DeviceRequest: name+^ exactly:ExactDeviceRequest firstAvailable:DeviceSubRequest[]
ExactDeviceRequest: deviceClassName+^ selectors:DeviceSelector[] allocationMode:~DeviceAllocationMode count:int64
  adminAccess*:bool tolerations:DeviceToleration[] capacity:CapacityRequirements
DeviceSubRequest: name+^ deviceClassName+^ selectors:DeviceSelector[] allocationMode:~DeviceAllocationMode count:int64
  tolerations:DeviceToleration[] capacity:CapacityRequirements
DeviceToleration: key operator:~DeviceTolerationOperator value effect:~DeviceTaintEffect tolerationSeconds*:int64
CapacityRequirements: requests:Quantity{}
DeviceConstraint: requests[] matchAttribute*:~FullyQualifiedName distinctAttribute*:~FullyQualifiedName
DeviceClaimConfiguration: requests[] ...DeviceConfiguration
ResourceClaimStatus: allocation:AllocationResult reservedFor:ResourceClaimConsumerReference[uid]
  4=devices:AllocatedDeviceStatus[/driver,device,pool]
AllocationResult: devices+:DeviceAllocationResult 3=nodeSelector:NodeSelector 5=allocationTimestamp:Time
DeviceAllocationResult: results:DeviceRequestAllocationResult[] config:DeviceAllocationConfiguration[]
DeviceRequestAllocationResult: request+^ driver+^ pool+^ device+^ adminAccess*:bool tolerations:DeviceToleration[]
  bindingConditions[] bindingFailureConditions[] shareID*:~types.UID consumedCapacity:Quantity{}
DeviceAllocationConfiguration: source+^:~AllocationConfigSource requests[] ...DeviceConfiguration
ResourceClaimConsumerReference: apiGroup 3=resource+^ name+^ uid+^:~types.UID
AllocatedDeviceStatus: driver+^ pool+^ device+^ conditions+:Condition[/type] data:RawExtension
  networkData:NetworkDeviceData shareID*
NetworkDeviceData: interfaceName ips[] hardwareAddress
kind ResourceClaimTemplate: metadata+:ObjectMeta spec+^:ResourceClaimTemplateSpec
ResourceClaimTemplateSpec: metadata+:ObjectMeta spec+^:ResourceClaimSpec
`,
};
