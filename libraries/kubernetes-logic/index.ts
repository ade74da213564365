// `#kubernetes-logic`: the parts of the kubelet, the controllers and the apiserver that the live
// cluster shares with suites and simulations.

export { callAsRemote } from './client/call-as-remote.ts';
export { findObject } from './client/find-object.ts';
export * from './client/relay-client.ts';
export * from './client/write-log.ts';
export { areHostPortsTaken, noFreePorts } from './kubelet/admission/host-ports.ts';
export { isFinished } from './kubelet/admission/pod-admission.ts';
export {
  getPodRequest,
  type Rejection,
  rejectForResources,
  toNumber,
} from './kubelet/admission/rejection.ts';
export * from './kubelet/container-runtime.ts';
export {
  imageName,
  imagePublisher,
  normalizeImageName,
  suggestLoading,
} from './kubelet/image-name.ts';
export {
  type KubeletEvent,
  type PodEvent,
  podEvents,
  probeNames,
} from './kubelet/kubelet-event.ts';
export type * from './kubelet/kubelet-parts.ts';
export {
  type ContainerFiles,
  consentMessage,
  type Eviction,
  type HookType,
  type HostPathRequirement,
  type LoadedImageInfo,
  type MachineCommand,
  type MachineEvent,
  type MountedFile,
  maxNameservers,
  mountFailurePrefix,
  type PodIdentity,
  type PodSandboxConfig,
  type SharedFolders,
} from './kubelet/machine.ts';
export { completionIndex } from './kubelet/mounts-and-environment/completion-index.ts';
export {
  ContainerPreparer,
  serviceAccountDir,
} from './kubelet/mounts-and-environment/container-preparer.ts';
export * from './kubelet/mounts-and-environment/ephemeral-claims.ts';
export {
  validateLocalDescendingPath,
  validateLocalNonReservedPath,
  validatePathNoBacksteps,
} from './kubelet/mounts-and-environment/paths.ts';
export {
  keepsCapability,
  rootImageMessage,
  wouldRunAsRoot,
} from './kubelet/mounts-and-environment/security-context.ts';
export {
  type ApiAccess,
  type ContainerSources,
  MissingSource,
} from './kubelet/mounts-and-environment/sources.ts';
export { supportedVolumeTypes } from './kubelet/mounts-and-environment/volume-files.ts';
export { type NodeOptions, withAddresses } from './kubelet/node-options.ts';
export * from './kubelet/pod-workers.ts';
export { containerStatus } from './kubelet/pods/container-status.ts';
export * from './kubelet/pods/image-gate.ts';
export * from './kubelet/post-reports.ts';
export { NotAnsweredYet, type ProbeResponse } from './kubelet/probes/probe-response.ts';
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
export { bindPod } from './registry/binding.ts';
export { podGracePeriod } from './registry/pod-grace-period.ts';
export {
  chooseFinalizers,
  gcFinalizers,
  propagateDeletion,
} from './registry/propagate-deletion.ts';
export { readRevision } from './registry/read-revision.ts';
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
