// The API of the small cluster, an in-memory Kubernetes. Simulations and controller suites import
// it as `#small-cluster`.

export { callAsRemote } from './client/call-as-remote.ts';
export { findObject } from './client/find-object.ts';
export * from './client/relay-client.ts';
export * from './client/write-log.ts';
export * from './controller/small-queue.ts';
export * from './controller/sync-key.ts';
export type { InformerMove, InformerOutcome } from './informer-moves.ts';
export * from './narration/names.ts';
export { getReadyStatus, summarizeNodeWrite } from './narration/nodes.ts';
export { getUnschedulableMessage, summarizePodWrite } from './narration/pods.ts';
export {
  imageOf,
  summarizeDeploymentWrite,
  summarizeReplicaSetWrite,
} from './narration/workloads.ts';
export {
  canMergeSummaries,
  formatSummaries,
  type WriteSummary,
} from './narration/write-summary.ts';
export { areHostPortsTaken, noFreePorts } from './node/admission/host-ports.ts';
export { isFinished } from './node/admission/pod-admission.ts';
export {
  getPodRequest,
  type Rejection,
  rejectForResources,
  toNumber,
} from './node/admission/rejection.ts';
export * from './node/container-runtime.ts';
export * from './node/fake-runtime.ts';
export { imageName } from './node/image-name.ts';
export { type KubeletEvent, type PodEvent, probeNames } from './node/kubelet-event.ts';
export type * from './node/kubelet-parts.ts';
export {
  type ContainerFiles,
  type HookType,
  type HostPathRequirement,
  type MachineCommand,
  type MachineEvent,
  type MountedFile,
  mountFailurePrefix,
  type PodIdentity,
  type PodSandboxConfig,
  type SharedFolders,
} from './node/machine.ts';
export { completionIndex } from './node/mounts-and-environment/completion-index.ts';
export {
  ContainerPreparer,
  serviceAccountDir,
} from './node/mounts-and-environment/container-preparer.ts';
export {
  validateLocalDescendingPath,
  validateLocalNonReservedPath,
  validatePathNoBacksteps,
} from './node/mounts-and-environment/paths.ts';
export {
  type ApiAccess,
  type ContainerSources,
  MissingSource,
} from './node/mounts-and-environment/sources.ts';
export { type NodeOptions, withAddresses } from './node/node-options.ts';
export { containerStatus } from './node/pods/container-status.ts';
export * from './node/pods/image-gate.ts';
export * from './node/post-reports.ts';
export { NotAnsweredYet, type ProbeResponse } from './node/probes/probe-response.ts';
export * from './node/small-kubelet.ts';
export * from './small-cluster.ts';
export { bindPod } from './store/binding.ts';
export { podGracePeriod } from './store/pod-grace-period.ts';
export { propagateDeletion } from './store/propagate-deletion.ts';
export { readRevision } from './store/read-revision.ts';
export * from './websites/describe-attempt.ts';
export * from './websites/operator-process.ts';
export * from './websites/website-cluster.ts';
export { msUntilAvailable } from './workloads/availability.ts';
export { captureError } from './workloads/capture-error.ts';
export { claimObjects } from './workloads/claim-objects.ts';
export { resolveIntOrPercent } from './workloads/int-or-percent.ts';
export {
  buildPod,
  enqueueOwnersOnChange,
  isActive,
  listOwnedPods,
  newControllerRef,
  onAnyChange,
} from './workloads/owned-pods.ts';
export { recordRevision, revisionLabel } from './workloads/record-revision.ts';
export { restoringPatch } from './workloads/restoring-patch.ts';
export { selectsObject } from './workloads/selects-object.ts';
export { buildVolumeClaims } from './workloads/statefulset/claims.ts';
export { StatefulSetController } from './workloads/statefulset/statefulset-controller.ts';
