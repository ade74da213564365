// Names that released versions exported from `#small-cluster`, and that have since been renamed or
// moved. Custom suites and simulations may still import them. The course itself doesn't.

export {
  buildPod as makePod,
  type ContainerSources as Sources,
  callAsRemote as askRemote,
  canMergeSummaries as joins,
  captureError as failureOf,
  claimObjects as claim,
  type DetailedPodStatus as SeenPod,
  describeImageError as explainRefusal,
  enqueueOwnersOnChange as followOwners,
  formatSummaries as phraseOf,
  getReadyStatus as readiness,
  getUnschedulableMessage as whyUnscheduled,
  type HostPathRequirement as DiskDemand,
  type ImageErrorReason as ImageRefusal,
  listOwnedPods as listOwnPods,
  type MachineCommand as MachineOrder,
  type MachineEvent as MachineNews,
  type Mounts as Outfit,
  mountFailurePrefix as mountFailure,
  msUntilAvailable as findWait,
  type NodeOptions as Provisions,
  newControllerRef as referTo,
  onAnyChange as follow,
  type PodSandboxConfig as SandboxWishes,
  PodWorkers as SmallKubelet,
  type ProbeResponse as ProbeAnswer,
  type ProbeRunner as ProbeAnswers,
  recordRevision as keepRevision,
  resolveIntOrPercent as countShare,
  selectsObject as isMeant,
  serviceAccountDir as accountFolder,
  summarizeDeploymentWrite as tellDeployment,
  summarizeNodeWrite as tellNode,
  summarizePodWrite as tellPod,
  summarizeReplicaSetWrite as tellReplicaSet,
  validateLocalDescendingPath as checkInnerPath,
  validateLocalNonReservedPath as checkWrittenPath,
  validatePathNoBacksteps as checkBacksteps,
  type WriteSummary as Remark,
} from '#kubernetes-logic';
export type { InformerMove, InformerOutcome } from '#scene';
export { describeAttempt as tellAttempt } from './websites/describe-attempt.ts';
export type {
  WriteAttempt as Attempt,
  WriteFault as Mishap,
  WriteInterceptor as Wire,
} from './websites/operator-process.ts';
export {
  formatObject as nameObject,
  getReadyCondition as readyOf,
} from './websites/website-cluster.ts';
