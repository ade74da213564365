/**
 * Types in the apps, batch, autoscaling, policy and scheduling groups. See `../type-table.ts` for
 * the notation.
 */
export const workloadTypes = {
  'apps/v1': `
kind ControllerRevision: metadata+:ObjectMeta data+:RawExtension revision+^:int64
kind DaemonSet: metadata+:ObjectMeta spec+:DaemonSetSpec status+:DaemonSetStatus
kind Deployment: metadata+:ObjectMeta spec+:DeploymentSpec status+:DeploymentStatus
kind ReplicaSet: metadata+:ObjectMeta spec+:ReplicaSetSpec status+:ReplicaSetStatus
kind StatefulSet: metadata+:ObjectMeta spec+:StatefulSetSpec status+:StatefulSetStatus

DaemonSetSpec: selector*+^:LabelSelector template+^:PodTemplateSpec updateStrategy+:DaemonSetUpdateStrategy
  minReadySeconds:int32 6=revisionHistoryLimit*:int32
DaemonSetUpdateStrategy: type:~DaemonSetUpdateStrategyType rollingUpdate:RollingUpdateDaemonSet
RollingUpdateDaemonSet: maxUnavailable*:IntOrString maxSurge*:IntOrString
DaemonSetStatus: currentNumberScheduled+^:int32 numberMisscheduled+^:int32 desiredNumberScheduled+^:int32
  numberReady+^:int32 observedGeneration:int64 updatedNumberScheduled:int32 numberAvailable:int32 numberUnavailable:int32
  collisionCount*:int32 conditions:DaemonSetCondition[type]
DaemonSetCondition: type+^:~DaemonSetConditionType status+^:~ConditionStatus lastTransitionTime+:Time reason message

DeploymentSpec: replicas*:int32 selector*+^:LabelSelector template+^:PodTemplateSpec strategy+:DeploymentStrategy!retainKeys
  minReadySeconds:int32 revisionHistoryLimit*:int32 paused:bool 9=progressDeadlineSeconds*:int32
DeploymentStrategy: type:~DeploymentStrategyType rollingUpdate:RollingUpdateDeployment
RollingUpdateDeployment: maxUnavailable*:IntOrString maxSurge*:IntOrString
DeploymentStatus: observedGeneration:int64 replicas:int32 updatedReplicas:int32 availableReplicas:int32
  unavailableReplicas:int32 conditions:DeploymentCondition[type] readyReplicas:int32 collisionCount*:int32
  terminatingReplicas*:int32
DeploymentCondition: type+^:~DeploymentConditionType status+^:~ConditionStatus 4=reason message lastUpdateTime+:Time
  lastTransitionTime+:Time

ReplicaSetSpec: replicas*:int32 selector*+^:LabelSelector template+:PodTemplateSpec minReadySeconds:int32
ReplicaSetStatus: replicas+^:int32 fullyLabeledReplicas:int32 observedGeneration:int64 readyReplicas:int32
  availableReplicas:int32 conditions:ReplicaSetCondition[type] terminatingReplicas*:int32
ReplicaSetCondition: type+^:~ReplicaSetConditionType status+^:~ConditionStatus lastTransitionTime+:Time reason message

StatefulSetSpec: replicas*:int32 selector*+^:LabelSelector template+^:PodTemplateSpec
  volumeClaimTemplates:PersistentVolumeClaim[] serviceName+ podManagementPolicy:~PodManagementPolicyType
  updateStrategy+:StatefulSetUpdateStrategy revisionHistoryLimit*:int32 minReadySeconds:int32
  persistentVolumeClaimRetentionPolicy:StatefulSetPersistentVolumeClaimRetentionPolicy ordinals:StatefulSetOrdinals
StatefulSetUpdateStrategy: type:~StatefulSetUpdateStrategyType rollingUpdate:RollingUpdateStatefulSetStrategy
RollingUpdateStatefulSetStrategy: partition*:int32 maxUnavailable*:IntOrString
StatefulSetPersistentVolumeClaimRetentionPolicy: whenDeleted:~PersistentVolumeClaimRetentionPolicyType
  whenScaled:~PersistentVolumeClaimRetentionPolicyType
StatefulSetOrdinals: start+:int32
StatefulSetStatus: observedGeneration:int64 replicas+^:int32 readyReplicas:int32 currentReplicas:int32 updatedReplicas:int32
  currentRevision updateRevision 9=collisionCount*:int32 conditions:StatefulSetCondition[type] availableReplicas+:int32
StatefulSetCondition: type+^:~StatefulSetConditionType status+^:~ConditionStatus lastTransitionTime+:Time reason message
`,
  'batch/v1': `
kind CronJob: metadata+:ObjectMeta spec+:CronJobSpec status+:CronJobStatus
kind Job: metadata+:ObjectMeta spec+:JobSpec status+:JobStatus

CronJobSpec: schedule+^ startingDeadlineSeconds*:int64 concurrencyPolicy:~ConcurrencyPolicy suspend*:bool
  jobTemplate+^:JobTemplateSpec successfulJobsHistoryLimit*:int32 failedJobsHistoryLimit*:int32 timeZone*
JobTemplateSpec: metadata+:ObjectMeta spec+:JobSpec
CronJobStatus: active:ObjectReference[] 4=lastScheduleTime:Time lastSuccessfulTime:Time
JobSpec: parallelism*:int32 completions*:int32 activeDeadlineSeconds*:int64 selector:LabelSelector manualSelector*:bool
  template+^:PodTemplateSpec backoffLimit*:int32 ttlSecondsAfterFinished*:int32 completionMode*:~CompletionMode
  suspend*:bool podFailurePolicy:PodFailurePolicy backoffLimitPerIndex*:int32 maxFailedIndexes*:int32
  podReplacementPolicy*:~PodReplacementPolicy managedBy* successPolicy:SuccessPolicy
PodFailurePolicy: rules+^:PodFailurePolicyRule[]
PodFailurePolicyRule: action+^:~PodFailurePolicyAction onExitCodes:PodFailurePolicyOnExitCodesRequirement
  onPodConditions:PodFailurePolicyOnPodConditionsPattern[]
PodFailurePolicyOnExitCodesRequirement: containerName* operator+^:~PodFailurePolicyOnExitCodesOperator values+^:int32[/set]
PodFailurePolicyOnPodConditionsPattern: type+^:~PodConditionType status+^:~ConditionStatus
SuccessPolicy: rules+^:SuccessPolicyRule[]
SuccessPolicyRule: succeededIndexes* succeededCount*:int32
JobStatus: conditions:JobCondition[type/] startTime:Time completionTime:Time active:int32 succeeded:int32 failed:int32
  completedIndexes uncountedTerminatedPods:UncountedTerminatedPods ready*:int32 failedIndexes* terminating*:int32
JobCondition: type+^:~JobConditionType status+^:~ConditionStatus lastProbeTime+:Time lastTransitionTime+:Time reason message
UncountedTerminatedPods: succeeded:~types.UID[/set] failed:~types.UID[/set]
`,
  'autoscaling/v1': `
kind Scale: metadata+:ObjectMeta spec+:ScaleSpec status+:ScaleStatus
ScaleSpec: replicas:int32
ScaleStatus: replicas+^:int32 selector
kind HorizontalPodAutoscaler: metadata+:ObjectMeta spec+:HorizontalPodAutoscalerSpec status+:HorizontalPodAutoscalerStatus
HorizontalPodAutoscalerSpec: scaleTargetRef+^:CrossVersionObjectReference minReplicas*:int32 maxReplicas+^:int32
  targetCPUUtilizationPercentage*:int32
HorizontalPodAutoscalerStatus: observedGeneration*:int64 lastScaleTime:Time currentReplicas+^:int32 desiredReplicas+^:int32
  currentCPUUtilizationPercentage*:int32
atomic CrossVersionObjectReference: kind+^ name+^ apiVersion
`,
  'autoscaling/v2': `
kind HorizontalPodAutoscaler: metadata+:ObjectMeta spec+:HorizontalPodAutoscalerSpec status+:HorizontalPodAutoscalerStatus
HorizontalPodAutoscalerSpec: scaleTargetRef+^:CrossVersionObjectReference minReplicas*:int32 maxReplicas+^:int32
  metrics:MetricSpec[] behavior:HorizontalPodAutoscalerBehavior
CrossVersionObjectReference: kind+^ name+^ apiVersion
HorizontalPodAutoscalerBehavior: scaleUp:HPAScalingRules scaleDown:HPAScalingRules
HPAScalingRules: selectPolicy*:~v2.ScalingPolicySelect policies:HPAScalingPolicy[] stabilizationWindowSeconds*:int32
  tolerance:Quantity
HPAScalingPolicy: type+^:~v2.HPAScalingPolicyType value+^:int32 periodSeconds+^:int32
MetricSpec: type+^:~v2.MetricSourceType object:ObjectMetricSource pods:PodsMetricSource resource:ResourceMetricSource
  external:ExternalMetricSource 7=containerResource:ContainerResourceMetricSource
ObjectMetricSource: describedObject+^:CrossVersionObjectReference target+^:MetricTarget metric+^:MetricIdentifier
PodsMetricSource: metric+^:MetricIdentifier target+^:MetricTarget
ResourceMetricSource: name+^:~ResourceName target+^:MetricTarget
ExternalMetricSource: metric+^:MetricIdentifier target+^:MetricTarget
ContainerResourceMetricSource: name+^:~ResourceName target+^:MetricTarget container+^
MetricIdentifier: name+^ selector:LabelSelector
MetricTarget: type+^:~v2.MetricTargetType value:Quantity averageValue:Quantity averageUtilization*:int32
HorizontalPodAutoscalerStatus: observedGeneration*:int64 lastScaleTime:Time currentReplicas:int32 desiredReplicas+^:int32
  currentMetrics+:MetricStatus[] conditions:HorizontalPodAutoscalerCondition[type]
HorizontalPodAutoscalerCondition: type+^:~v2.HorizontalPodAutoscalerConditionType status+^:~ConditionStatus
  lastTransitionTime+:Time reason message
MetricStatus: type+^:~v2.MetricSourceType object:ObjectMetricStatus pods:PodsMetricStatus resource:ResourceMetricStatus
  external:ExternalMetricStatus 7=containerResource:ContainerResourceMetricStatus
ObjectMetricStatus: metric+^:MetricIdentifier current+^:MetricValueStatus describedObject+^:CrossVersionObjectReference
PodsMetricStatus: metric+^:MetricIdentifier current+^:MetricValueStatus
ResourceMetricStatus: name+^:~ResourceName current+^:MetricValueStatus
ExternalMetricStatus: metric+^:MetricIdentifier current+^:MetricValueStatus
ContainerResourceMetricStatus: name+^:~ResourceName current+^:MetricValueStatus container+^
MetricValueStatus: value:Quantity averageValue:Quantity averageUtilization*:int32
`,
  'policy/v1': `
kind Eviction: metadata+:ObjectMeta deleteOptions:DeleteOptions
kind PodDisruptionBudget: metadata+:ObjectMeta spec+:PodDisruptionBudgetSpec status+:PodDisruptionBudgetStatus
PodDisruptionBudgetSpec: minAvailable*:IntOrString selector:LabelSelector!replace maxUnavailable*:IntOrString
  unhealthyPodEvictionPolicy*:~UnhealthyPodEvictionPolicyType
PodDisruptionBudgetStatus: observedGeneration:int64 disruptedPods:Time{} disruptionsAllowed+^:int32 currentHealthy+^:int32
  desiredHealthy+^:int32 expectedPods+^:int32 conditions:Condition[type]
`,
  'scheduling.k8s.io/v1': `
kind PriorityClass: metadata+:ObjectMeta value+^:int32 globalDefault:bool description preemptionPolicy*:~PreemptionPolicy
`,
};
