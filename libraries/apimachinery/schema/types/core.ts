/** Types in the core group. See `../type-table.ts` for the notation. */
export const coreTypes = {
  v1: `
kind Binding: metadata+:ObjectMeta target+^:ObjectReference
kind ComponentStatus: metadata+:ObjectMeta conditions:ComponentCondition[type]
kind ConfigMap: metadata+:ObjectMeta data{} binaryData:bytes{} immutable*:bool
kind Endpoints: metadata+:ObjectMeta subsets:EndpointSubset[]
kind Event: metadata+^:ObjectMeta involvedObject+^:ObjectReference reason message source+:EventSource firstTimestamp+:Time
  lastTimestamp+:Time count:int32 type eventTime+:MicroTime series:EventSeries action related:ObjectReference
  reportingComponent+ reportingInstance+
kind LimitRange: metadata+:ObjectMeta spec+:LimitRangeSpec
kind Namespace: metadata+:ObjectMeta spec+:NamespaceSpec status+:NamespaceStatus
kind Node: metadata+:ObjectMeta spec+:NodeSpec status+:NodeStatus
kind PersistentVolume: metadata+:ObjectMeta spec+:PersistentVolumeSpec status+:PersistentVolumeStatus
kind PersistentVolumeClaim: metadata+:ObjectMeta spec+:PersistentVolumeClaimSpec status+:PersistentVolumeClaimStatus
kind Pod: metadata+:ObjectMeta spec+:PodSpec status+:PodStatus
kind PodTemplate: metadata+:ObjectMeta template+:PodTemplateSpec
kind ReplicationController: metadata+:ObjectMeta spec+:ReplicationControllerSpec status+:ReplicationControllerStatus
kind ResourceQuota: metadata+:ObjectMeta spec+:ResourceQuotaSpec status+:ResourceQuotaStatus
kind Secret: metadata+:ObjectMeta data:bytes{} type:~SecretType stringData{} immutable*:bool
kind Service: metadata+:ObjectMeta spec+:ServiceSpec status+:ServiceStatus
kind ServiceAccount: metadata+:ObjectMeta secrets:ObjectReference[name] imagePullSecrets:LocalObjectReference[]
  automountServiceAccountToken*:bool

atomic ObjectReference: kind namespace name uid:~types.UID apiVersion resourceVersion fieldPath
atomic LocalObjectReference: name
atomic SecretReference: name namespace
atomic TypedLocalObjectReference: apiGroup*+ kind+^ name+^
TypedObjectReference: apiGroup*+ kind+^ name+^ namespace*

ComponentCondition: type+^:~ComponentConditionType status+^:~ConditionStatus message error
EndpointSubset: addresses:EndpointAddress[] notReadyAddresses:EndpointAddress[] ports:EndpointPort[]
atomic EndpointAddress: ip+^ targetRef:ObjectReference hostname nodeName*
atomic EndpointPort: name port+^:int32 protocol:~Protocol appProtocol*
EventSource: component host
EventSeries: count:int32 lastObservedTime+:MicroTime
LimitRangeSpec: limits+^:LimitRangeItem[]
LimitRangeItem: type+^:~LimitType max:Quantity{} min:Quantity{} default:Quantity{} defaultRequest:Quantity{}
  maxLimitRequestRatio:Quantity{}
ResourceQuotaSpec: hard:Quantity{} scopes:~ResourceQuotaScope[] scopeSelector:ScopeSelector
ResourceQuotaStatus: hard:Quantity{} used:Quantity{}
atomic ScopeSelector: matchExpressions:ScopedResourceSelectorRequirement[]
ScopedResourceSelectorRequirement: scopeName+^:~ResourceQuotaScope operator+^:~ScopeSelectorOperator values[]
NamespaceSpec: finalizers:~FinalizerName[]
NamespaceStatus: phase:~NamespacePhase conditions:NamespaceCondition[type]
NamespaceCondition: type+^:~NamespaceConditionType status+^:~ConditionStatus 4=lastTransitionTime+:Time reason message
ReplicationControllerSpec: replicas*:int32 selector{}!atomic template:PodTemplateSpec minReadySeconds:int32
ReplicationControllerStatus: replicas+^:int32 fullyLabeledReplicas:int32 observedGeneration:int64 readyReplicas:int32
  availableReplicas:int32 conditions:ReplicationControllerCondition[type]
ReplicationControllerCondition: type+^:~ReplicationControllerConditionType status+^:~ConditionStatus
  lastTransitionTime+:Time reason message

NodeSpec: podCIDR externalID providerID unschedulable:bool taints:Taint[] configSource:NodeConfigSource podCIDRs[set]
NodeStatus: capacity:Quantity{} allocatable:Quantity{} phase:~NodePhase conditions:NodeCondition[type]
  addresses:NodeAddress[type] daemonEndpoints+:NodeDaemonEndpoints nodeInfo+:NodeSystemInfo images:ContainerImage[]
  volumesInUse:~UniqueVolumeName[] volumesAttached:AttachedVolume[] config:NodeConfigStatus
  runtimeHandlers:NodeRuntimeHandler[] features:NodeFeatures
NodeCondition: type+^:~NodeConditionType status+^:~ConditionStatus lastHeartbeatTime+:Time lastTransitionTime+:Time reason
  message
NodeAddress: type+^:~NodeAddressType address+^
NodeDaemonEndpoints: kubeletEndpoint+:DaemonEndpoint
DaemonEndpoint: Port+^:int32
NodeSystemInfo: machineID+^ systemUUID+^ bootID+^ kernelVersion+^ osImage+^ containerRuntimeVersion+^ kubeletVersion+^
  kubeProxyVersion+^ operatingSystem+^ architecture+^ swap:NodeSwapStatus
NodeSwapStatus: capacity*:int64
NodeConfigSource: 2=configMap:ConfigMapNodeConfigSource
NodeConfigStatus: assigned:NodeConfigSource active:NodeConfigSource lastKnownGood:NodeConfigSource error
ConfigMapNodeConfigSource: namespace+^ name+^ uid:~types.UID resourceVersion kubeletConfigKey+^
NodeRuntimeHandler: name+ features:NodeRuntimeHandlerFeatures
NodeRuntimeHandlerFeatures: recursiveReadOnlyMounts*:bool userNamespaces*:bool
NodeFeatures: supplementalGroupsPolicy*:bool
ContainerImage: names+[] sizeBytes:int64
AttachedVolume: name+^:~UniqueVolumeName devicePath+^
Taint: key+^ value effect+^:~TaintEffect timeAdded:Time

ServiceSpec: ports:ServicePort[port/port,protocol] selector{}!atomic clusterIP type:~ServiceType externalIPs[]
  7=sessionAffinity:~ServiceAffinity loadBalancerIP loadBalancerSourceRanges[] externalName
  externalTrafficPolicy:~ServiceExternalTrafficPolicy healthCheckNodePort:int32 publishNotReadyAddresses:bool
  sessionAffinityConfig:SessionAffinityConfig 17=ipFamilyPolicy*:~IPFamilyPolicy clusterIPs[] ipFamilies:~IPFamily[]
  allocateLoadBalancerNodePorts*:bool loadBalancerClass* internalTrafficPolicy*:~ServiceInternalTrafficPolicy
  trafficDistribution*
ServicePort: name protocol:~Protocol port+^:int32 targetPort+:IntOrString nodePort:int32 appProtocol*
ServiceStatus: loadBalancer+:LoadBalancerStatus conditions:Condition[type]
SessionAffinityConfig: clientIP:ClientIPConfig
ClientIPConfig: timeoutSeconds*:int32
LoadBalancerStatus: ingress:LoadBalancerIngress[]
LoadBalancerIngress: ip hostname ipMode*:~LoadBalancerIPMode ports:PortStatus[]
PortStatus: port+^:int32 protocol+^:~Protocol error*

PodTemplateSpec: metadata+:ObjectMeta spec+:PodSpec
PodSpec: volumes:Volume[name]!retainKeys containers+^:Container[name] restartPolicy:~RestartPolicy
  terminationGracePeriodSeconds*:int64 activeDeadlineSeconds*:int64 dnsPolicy:~DNSPolicy nodeSelector{}!atomic
  serviceAccountName serviceAccount nodeName hostNetwork:bool hostPID:bool hostIPC:bool securityContext:PodSecurityContext
  imagePullSecrets:LocalObjectReference[name] hostname subdomain affinity:Affinity schedulerName
  initContainers:Container[name] automountServiceAccountToken*:bool tolerations:Toleration[] hostAliases:HostAlias[ip]
  priorityClassName priority*:int32 dnsConfig:PodDNSConfig shareProcessNamespace*:bool readinessGates:PodReadinessGate[]
  runtimeClassName* enableServiceLinks*:bool preemptionPolicy*:~PreemptionPolicy overhead:Quantity{}
  topologySpreadConstraints:TopologySpreadConstraint[topologyKey/topologyKey,whenUnsatisfiable]
  ephemeralContainers:EphemeralContainer[name] setHostnameAsFQDN*:bool os:PodOS hostUsers*:bool
  schedulingGates:PodSchedulingGate[name] resourceClaims:PodResourceClaim[name]!retainKeys resources:ResourceRequirements
  hostnameOverride*
PodStatus: phase:~PodPhase conditions:PodCondition[type] message reason hostIP podIP startTime:Time
  containerStatuses:ContainerStatus[] qosClass:~PodQOSClass initContainerStatuses:ContainerStatus[] nominatedNodeName
  podIPs:PodIP[ip] ephemeralContainerStatuses:ContainerStatus[] resize:~PodResizeStatus
  resourceClaimStatuses:PodResourceClaimStatus[name]!retainKeys hostIPs:HostIP[ip/] observedGeneration:int64
  extendedResourceClaimStatus:PodExtendedResourceClaimStatus
PodCondition: type+^:~PodConditionType status+^:~ConditionStatus lastProbeTime+:Time lastTransitionTime+:Time reason message
  observedGeneration:int64
PodIP: ip+^
HostIP: ip+^
HostAlias: ip+^ hostnames[]
PodOS: name+^:~OSName
PodSchedulingGate: name+^
PodReadinessGate: conditionType+^:~PodConditionType
PodResourceClaim: name+^ 3=resourceClaimName* resourceClaimTemplateName*
PodResourceClaimStatus: name+^ resourceClaimName*
PodExtendedResourceClaimStatus: requestMappings+^:ContainerExtendedResourceRequest[] resourceClaimName+^
ContainerExtendedResourceRequest: containerName+^ resourceName+^ requestName+^
PodDNSConfig: nameservers[] searches[] options:PodDNSConfigOption[]
PodDNSConfigOption: name value*
PodSecurityContext: seLinuxOptions:SELinuxOptions runAsUser*:int64 runAsNonRoot*:bool supplementalGroups:int64[]
  fsGroup*:int64 runAsGroup*:int64 sysctls:Sysctl[] windowsOptions:WindowsSecurityContextOptions
  fsGroupChangePolicy*:~PodFSGroupChangePolicy seccompProfile:SeccompProfile appArmorProfile:AppArmorProfile
  supplementalGroupsPolicy*:~SupplementalGroupsPolicy seLinuxChangePolicy*:~PodSELinuxChangePolicy
Sysctl: name+^ value+^
SELinuxOptions: user role type level
WindowsSecurityContextOptions: gmsaCredentialSpecName* gmsaCredentialSpec* runAsUserName* hostProcess*:bool
SeccompProfile: type+^:~SeccompProfileType localhostProfile*
AppArmorProfile: type+^:~AppArmorProfileType localhostProfile*
Toleration: key operator:~TolerationOperator value effect:~TaintEffect tolerationSeconds*:int64
TopologySpreadConstraint: maxSkew+^:int32 topologyKey+^ whenUnsatisfiable+^:~UnsatisfiableConstraintAction
  labelSelector:LabelSelector minDomains*:int32 nodeAffinityPolicy*:~NodeInclusionPolicy
  nodeTaintsPolicy*:~NodeInclusionPolicy matchLabelKeys[]

Affinity: nodeAffinity:NodeAffinity podAffinity:PodAffinity podAntiAffinity:PodAntiAffinity
NodeAffinity: requiredDuringSchedulingIgnoredDuringExecution:NodeSelector
  preferredDuringSchedulingIgnoredDuringExecution:PreferredSchedulingTerm[]
PodAffinity: requiredDuringSchedulingIgnoredDuringExecution:PodAffinityTerm[]
  preferredDuringSchedulingIgnoredDuringExecution:WeightedPodAffinityTerm[]
PodAntiAffinity: requiredDuringSchedulingIgnoredDuringExecution:PodAffinityTerm[]
  preferredDuringSchedulingIgnoredDuringExecution:WeightedPodAffinityTerm[]
PreferredSchedulingTerm: weight+^:int32 preference+^:NodeSelectorTerm
WeightedPodAffinityTerm: weight+^:int32 podAffinityTerm+^:PodAffinityTerm
PodAffinityTerm: labelSelector:LabelSelector namespaces[] topologyKey+^ namespaceSelector:LabelSelector matchLabelKeys[]
  mismatchLabelKeys[]
atomic NodeSelector: nodeSelectorTerms+^:NodeSelectorTerm[]
atomic NodeSelectorTerm: matchExpressions:NodeSelectorRequirement[] matchFields:NodeSelectorRequirement[]
NodeSelectorRequirement: key+^ operator+^:~NodeSelectorOperator values[]

Container: name+^ image command[] args[] workingDir ports:ContainerPort[containerPort/containerPort,protocol]
  env:EnvVar[name] resources+:ResourceRequirements volumeMounts:VolumeMount[mountPath] livenessProbe:Probe
  readinessProbe:Probe lifecycle:Lifecycle terminationMessagePath imagePullPolicy:~PullPolicy
  securityContext:SecurityContext stdin:bool stdinOnce:bool tty:bool envFrom:EnvFromSource[]
  terminationMessagePolicy:~TerminationMessagePolicy volumeDevices:VolumeDevice[devicePath] startupProbe:Probe
  resizePolicy:ContainerResizePolicy[] restartPolicy*:~ContainerRestartPolicy restartPolicyRules:ContainerRestartRule[]
EphemeralContainer: ...EphemeralContainerCommon targetContainerName
EphemeralContainerCommon: name+ image command[] args[] workingDir ports:ContainerPort[containerPort/containerPort,protocol]
  env:EnvVar[name] resources+:ResourceRequirements volumeMounts:VolumeMount[mountPath] livenessProbe:Probe
  readinessProbe:Probe lifecycle:Lifecycle terminationMessagePath imagePullPolicy:~PullPolicy
  securityContext:SecurityContext stdin:bool stdinOnce:bool tty:bool envFrom:EnvFromSource[]
  terminationMessagePolicy:~TerminationMessagePolicy volumeDevices:VolumeDevice[devicePath] startupProbe:Probe
  resizePolicy:ContainerResizePolicy[] restartPolicy*:~ContainerRestartPolicy restartPolicyRules:ContainerRestartRule[]
ContainerRestartRule: action^:~ContainerRestartRuleAction exitCodes:ContainerRestartRuleOnExitCodes
ContainerRestartRuleOnExitCodes: operator^:~ContainerRestartRuleOnExitCodesOperator values:int32[/set]
ContainerPort: name hostPort:int32 containerPort+^:int32 protocol:~Protocol hostIP
EnvVar: name+^ value valueFrom:EnvVarSource
EnvVarSource: fieldRef:ObjectFieldSelector resourceFieldRef:ResourceFieldSelector configMapKeyRef:ConfigMapKeySelector
  secretKeyRef:SecretKeySelector fileKeyRef:FileKeySelector
EnvFromSource: prefix configMapRef:ConfigMapEnvSource secretRef:SecretEnvSource
ConfigMapEnvSource: ...LocalObjectReference optional*:bool
SecretEnvSource: ...LocalObjectReference optional*:bool
atomic ObjectFieldSelector: apiVersion fieldPath+^
atomic ResourceFieldSelector: containerName resource+^ divisor+:Quantity
atomic ConfigMapKeySelector: ...LocalObjectReference key+^ optional*:bool
atomic SecretKeySelector: ...LocalObjectReference key+^ optional*:bool
atomic FileKeySelector: volumeName+^ path+^ key+^ optional*:bool
ResourceRequirements: limits:Quantity{} requests:Quantity{} claims:ResourceClaim[/name]
ResourceClaim: name+^ request
VolumeResourceRequirements: limits:Quantity{} requests:Quantity{}
ContainerResizePolicy: resourceName+^:~ResourceName restartPolicy+^:~ResourceResizeRestartPolicy
VolumeMount: name+^ readOnly:bool mountPath+^ subPath mountPropagation*:~MountPropagationMode subPathExpr
  recursiveReadOnly*:~RecursiveReadOnlyMode
VolumeDevice: name+^ devicePath+^
Probe: ...ProbeHandler initialDelaySeconds:int32 timeoutSeconds:int32 periodSeconds:int32 successThreshold:int32
  failureThreshold:int32 terminationGracePeriodSeconds*:int64
ProbeHandler: exec:ExecAction httpGet:HTTPGetAction tcpSocket:TCPSocketAction grpc:GRPCAction
Lifecycle: postStart:LifecycleHandler preStop:LifecycleHandler stopSignal*:~Signal
LifecycleHandler: exec:ExecAction httpGet:HTTPGetAction tcpSocket:TCPSocketAction sleep:SleepAction
ExecAction: command[]
HTTPGetAction: path port+^:IntOrString host scheme:~URIScheme httpHeaders:HTTPHeader[]
HTTPHeader: name+^ value+^
TCPSocketAction: port+^:IntOrString host
GRPCAction: port+^:int32 service*+
SleepAction: seconds+^:int64
SecurityContext: capabilities:Capabilities privileged*:bool seLinuxOptions:SELinuxOptions runAsUser*:int64
  runAsNonRoot*:bool readOnlyRootFilesystem*:bool allowPrivilegeEscalation*:bool runAsGroup*:int64 procMount*:~ProcMountType
  windowsOptions:WindowsSecurityContextOptions seccompProfile:SeccompProfile appArmorProfile:AppArmorProfile
Capabilities: add:~Capability[] drop:~Capability[]

ContainerStatus: name+^ state+:ContainerState lastState+:ContainerState ready+^:bool restartCount+^:int32 image+^ imageID+^
  containerID started*:bool allocatedResources:Quantity{} resources:ResourceRequirements
  volumeMounts:VolumeMountStatus[mountPath] user:ContainerUser allocatedResourcesStatus:ResourceStatus[name]
  stopSignal*:~Signal
ContainerState: waiting:ContainerStateWaiting running:ContainerStateRunning terminated:ContainerStateTerminated
ContainerStateWaiting: reason message
ContainerStateRunning: startedAt+:Time
ContainerStateTerminated: exitCode+^:int32 signal:int32 reason message startedAt+:Time finishedAt+:Time containerID
VolumeMountStatus: name+^ mountPath+^ readOnly:bool recursiveReadOnly*:~RecursiveReadOnlyMode
ContainerUser: linux:LinuxContainerUser
LinuxContainerUser: uid+^:int64 gid+^:int64 supplementalGroups:int64[]
ResourceStatus: name+^:~ResourceName resources:ResourceHealth[/resourceID]
ResourceHealth: resourceID+^:~ResourceID health:~ResourceHealthStatus

PersistentVolumeSpec: capacity:Quantity{} ...PersistentVolumeSource accessModes:~PersistentVolumeAccessMode[]
  claimRef:ObjectReference!granular persistentVolumeReclaimPolicy:~PersistentVolumeReclaimPolicy storageClassName
  mountOptions[] volumeMode*:~PersistentVolumeMode nodeAffinity:VolumeNodeAffinity volumeAttributesClassName*
PersistentVolumeStatus: phase:~PersistentVolumePhase message reason lastPhaseTransitionTime:Time
VolumeNodeAffinity: required:NodeSelector
PersistentVolumeClaimSpec: accessModes:~PersistentVolumeAccessMode[] resources+:VolumeResourceRequirements volumeName
  selector:LabelSelector storageClassName* volumeMode*:~PersistentVolumeMode dataSource:TypedLocalObjectReference
  dataSourceRef:TypedObjectReference volumeAttributesClassName*
PersistentVolumeClaimStatus: phase:~PersistentVolumeClaimPhase accessModes:~PersistentVolumeAccessMode[] capacity:Quantity{}
  conditions:PersistentVolumeClaimCondition[type] allocatedResources:Quantity{}
  7=allocatedResourceStatuses:~ClaimResourceStatus{} currentVolumeAttributesClassName* modifyVolumeStatus:ModifyVolumeStatus
PersistentVolumeClaimCondition: type+^:~PersistentVolumeClaimConditionType status+^:~ConditionStatus lastProbeTime+:Time
  lastTransitionTime+:Time reason message
ModifyVolumeStatus: targetVolumeAttributesClassName status+^:~PersistentVolumeClaimModifyVolumeStatus
PersistentVolumeClaimTemplate: metadata+:ObjectMeta spec+^:PersistentVolumeClaimSpec
atomic TopologySelectorTerm: matchLabelExpressions:TopologySelectorLabelRequirement[]
TopologySelectorLabelRequirement: key+^ values+^[]

Volume: name+^ ...VolumeSource
VolumeSource: hostPath:HostPathVolumeSource emptyDir:EmptyDirVolumeSource gcePersistentDisk:GCEPersistentDiskVolumeSource
  awsElasticBlockStore:AWSElasticBlockStoreVolumeSource gitRepo:GitRepoVolumeSource secret:SecretVolumeSource
  nfs:NFSVolumeSource iscsi:ISCSIVolumeSource glusterfs:GlusterfsVolumeSource
  persistentVolumeClaim:PersistentVolumeClaimVolumeSource rbd:RBDVolumeSource flexVolume:FlexVolumeSource
  cinder:CinderVolumeSource cephfs:CephFSVolumeSource flocker:FlockerVolumeSource downwardAPI:DownwardAPIVolumeSource
  fc:FCVolumeSource azureFile:AzureFileVolumeSource configMap:ConfigMapVolumeSource
  vsphereVolume:VsphereVirtualDiskVolumeSource quobyte:QuobyteVolumeSource azureDisk:AzureDiskVolumeSource
  photonPersistentDisk:PhotonPersistentDiskVolumeSource portworxVolume:PortworxVolumeSource scaleIO:ScaleIOVolumeSource
  projected:ProjectedVolumeSource storageos:StorageOSVolumeSource csi:CSIVolumeSource ephemeral:EphemeralVolumeSource
  image:ImageVolumeSource
PersistentVolumeSource: gcePersistentDisk:GCEPersistentDiskVolumeSource
  awsElasticBlockStore:AWSElasticBlockStoreVolumeSource hostPath:HostPathVolumeSource
  glusterfs:GlusterfsPersistentVolumeSource nfs:NFSVolumeSource rbd:RBDPersistentVolumeSource
  iscsi:ISCSIPersistentVolumeSource cinder:CinderPersistentVolumeSource cephfs:CephFSPersistentVolumeSource
  fc:FCVolumeSource flocker:FlockerVolumeSource flexVolume:FlexPersistentVolumeSource
  azureFile:AzureFilePersistentVolumeSource vsphereVolume:VsphereVirtualDiskVolumeSource quobyte:QuobyteVolumeSource
  azureDisk:AzureDiskVolumeSource photonPersistentDisk:PhotonPersistentDiskVolumeSource portworxVolume:PortworxVolumeSource
  scaleIO:ScaleIOPersistentVolumeSource local:LocalVolumeSource storageos:StorageOSPersistentVolumeSource
  csi:CSIPersistentVolumeSource
HostPathVolumeSource: path+^ type*:~HostPathType
EmptyDirVolumeSource: medium:~StorageMedium sizeLimit:Quantity
SecretVolumeSource: secretName items:KeyToPath[] defaultMode*:int32 optional*:bool
ConfigMapVolumeSource: ...LocalObjectReference items:KeyToPath[] defaultMode*:int32 optional*:bool
KeyToPath: key+^ path+^ mode*:int32
PersistentVolumeClaimVolumeSource: claimName+^ readOnly:bool
EphemeralVolumeSource: volumeClaimTemplate:PersistentVolumeClaimTemplate
ImageVolumeSource: reference pullPolicy:~PullPolicy
DownwardAPIVolumeSource: items:DownwardAPIVolumeFile[] defaultMode*:int32
DownwardAPIVolumeFile: path+^ fieldRef:ObjectFieldSelector resourceFieldRef:ResourceFieldSelector mode*:int32
ProjectedVolumeSource: sources+:VolumeProjection[] defaultMode*:int32
VolumeProjection: secret:SecretProjection downwardAPI:DownwardAPIProjection configMap:ConfigMapProjection
  serviceAccountToken:ServiceAccountTokenProjection clusterTrustBundle:ClusterTrustBundleProjection
  podCertificate:PodCertificateProjection
SecretProjection: ...LocalObjectReference items:KeyToPath[] 4=optional*:bool
DownwardAPIProjection: items:DownwardAPIVolumeFile[]
ConfigMapProjection: ...LocalObjectReference items:KeyToPath[] 4=optional*:bool
ServiceAccountTokenProjection: audience expirationSeconds*:int64 path+^
ClusterTrustBundleProjection: name* signerName* labelSelector:LabelSelector path+^ optional*:bool
PodCertificateProjection: signerName^ keyType^ maxExpirationSeconds*:int32 credentialBundlePath keyPath certificateChainPath
LocalVolumeSource: path+^ fsType*
NFSVolumeSource: server+^ path+^ readOnly:bool
CSIVolumeSource: driver+^ readOnly*:bool fsType* volumeAttributes{} nodePublishSecretRef:LocalObjectReference
CSIPersistentVolumeSource: driver+^ volumeHandle+^ readOnly:bool fsType volumeAttributes{}
  controllerPublishSecretRef:SecretReference nodeStageSecretRef:SecretReference nodePublishSecretRef:SecretReference
  controllerExpandSecretRef:SecretReference nodeExpandSecretRef:SecretReference
AWSElasticBlockStoreVolumeSource: volumeID+^ fsType partition:int32 readOnly:bool
AzureDiskVolumeSource: diskName+^ diskURI+^ cachingMode*:~AzureDataDiskCachingMode fsType* readOnly*:bool
  kind*:~AzureDataDiskKind
AzureFileVolumeSource: secretName+^ shareName+^ readOnly:bool
AzureFilePersistentVolumeSource: secretName+^ shareName+^ readOnly:bool secretNamespace*+
CephFSVolumeSource: monitors+^[] path user secretFile secretRef:LocalObjectReference readOnly:bool
CephFSPersistentVolumeSource: monitors+^[] path user secretFile secretRef:SecretReference readOnly:bool
CinderVolumeSource: volumeID+^ fsType readOnly:bool secretRef:LocalObjectReference
CinderPersistentVolumeSource: volumeID+^ fsType readOnly:bool secretRef:SecretReference
FCVolumeSource: targetWWNs[] lun*:int32 fsType readOnly:bool wwids[]
FlexVolumeSource: driver+^ fsType secretRef:LocalObjectReference readOnly:bool options{}
FlexPersistentVolumeSource: driver+^ fsType secretRef:SecretReference readOnly:bool options{}
FlockerVolumeSource: datasetName datasetUUID
GCEPersistentDiskVolumeSource: pdName+^ fsType partition:int32 readOnly:bool
GitRepoVolumeSource: repository+^ revision directory
GlusterfsVolumeSource: endpoints+^ path+^ readOnly:bool
GlusterfsPersistentVolumeSource: endpoints+^ path+^ readOnly:bool endpointsNamespace*
ISCSIVolumeSource: targetPortal+^ iqn+^ lun+^:int32 iscsiInterface fsType readOnly:bool portals[] chapAuthDiscovery:bool
  10=secretRef:LocalObjectReference chapAuthSession:bool initiatorName*
ISCSIPersistentVolumeSource: targetPortal+^ iqn+^ lun+^:int32 iscsiInterface fsType readOnly:bool portals[]
  chapAuthDiscovery:bool 10=secretRef:SecretReference chapAuthSession:bool initiatorName*
PhotonPersistentDiskVolumeSource: pdID+^ fsType
PortworxVolumeSource: volumeID+^ fsType readOnly:bool
QuobyteVolumeSource: registry+^ volume+^ readOnly:bool user group tenant
RBDVolumeSource: monitors+^[] image+^ fsType pool user keyring secretRef:LocalObjectReference readOnly:bool
RBDPersistentVolumeSource: monitors+^[] image+^ fsType pool user keyring secretRef:SecretReference readOnly:bool
ScaleIOVolumeSource: gateway+^ system+^ secretRef*+^:LocalObjectReference sslEnabled:bool protectionDomain storagePool
  storageMode volumeName fsType readOnly:bool
ScaleIOPersistentVolumeSource: gateway+^ system+^ secretRef*+^:SecretReference sslEnabled:bool protectionDomain storagePool
  storageMode volumeName fsType readOnly:bool
StorageOSVolumeSource: volumeName volumeNamespace fsType readOnly:bool secretRef:LocalObjectReference
StorageOSPersistentVolumeSource: volumeName volumeNamespace fsType readOnly:bool secretRef:ObjectReference
VsphereVirtualDiskVolumeSource: volumePath+^ fsType storagePolicyName storagePolicyID
`,
};
