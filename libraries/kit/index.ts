// The public API that learners import as `course/kit`.

export * from './api-error.ts';
export * from './api-group.ts';
export * from './api-resources.ts';
export * from './apiserver/admission.ts';
export type * from './apiserver/api-service.ts';
export * from './apiserver/bootstrap-controllers.ts';
export {
  authenticateBootstrapToken,
  expiryOf,
  type GetSecret,
  secretText,
} from './apiserver/bootstrap-token.ts';
export type * from './apiserver/certificate-signing-request.ts';
export * from './apiserver/client-certificate.ts';
export * from './apiserver/format-selector.ts';
export * from './apiserver/impersonation.ts';
export { addAuthenticated, anonymousUser } from './apiserver/known-users.ts';
export * from './apiserver/path-rules.ts';
export * from './apiserver/request-url.ts';
export * from './apiserver/role-grants.ts';
export { checkLabelSelector, integerOf } from './apiserver/selector-problems.ts';
export * from './apiserver/selector-reader.ts';
export * from './apiserver/service-account-token.ts';
export * from './apiserver/uncovered-rules.ts';
export type * from './apiserver/webhook-configuration.ts';
export * from './arguments/client-arguments.ts';
export {
  informerArguments,
  queueArguments,
  recorderArguments,
} from './arguments/controller-arguments.ts';
export * from './arguments/etcd-arguments.ts';
export * from './authentication.ts';
export { averageLoad, type LoadTarget, type PodLoad } from './autoscaling/pod-load.ts';
export {
  type PodMeasurements,
  ScalerControl,
  type ScalerView,
} from './autoscaling/scaler-control.ts';
export { compareBytes } from './bytes.ts';
export type * from './client.ts';
export * from './clock.ts';
export * from './controller/controller-expectations.ts';
export * from './controller/delaying-queue.ts';
export type * from './controller/event-recorder.ts';
export * from './controller/eviction-delay.ts';
export type * from './controller/expectations.ts';
export type * from './controller/informer.ts';
export { hasEvictionTaint, withConditionTaints } from './controller/node-taints.ts';
export * from './controller/node-writer.ts';
export * from './controller/object-key.ts';
export * from './controller/reflector.ts';
export * from './controller/taint-eviction.ts';
export type * from './controller/work-queue.ts';
export * from './crypto/base32.ts';
export * from './crypto/base64.ts';
export * from './crypto/certificate.ts';
export * from './crypto/digest.ts';
export * from './crypto/signature.ts';
export { targetNode } from './daemonset/target-node.ts';
export type * from './devices.ts';
export { type AddressType, addressTypes } from './endpointslice/address-type.ts';
export * from './endpointslice/endpoint-ports.ts';
export * from './endpointslice/pod-endpoint.ts';
export * from './endpointslice/slice.ts';
export * from './endpointslice/wake-services.ts';
export * from './endpointslice/write-slices.ts';
export * from './equality.ts';
export { NotImplemented } from './errors.ts';
export * from './etcd.ts';
export * from './etcd-range.ts';
export * from './etcd-server.ts';
export * from './etcd-txn.ts';
export * from './field-error.ts';
export type * from './flow-control.ts';
export * from './garbage/cluster-objects.ts';
export type * from './helm/chart.ts';
export * from './helm/read-settings.ts';
export type * from './helm/upgrade-plan.ts';
export * from './helm/without-null.ts';
export * from './iptables/format-outcome.ts';
export { IptablesError } from './iptables/iptables-error.ts';
export { isInNetwork } from './iptables/network.ts';
export type { Packet, PacketHost, PacketState } from './iptables/packet.ts';
export type { PacketOutcome, PacketStep } from './iptables/packet-path.ts';
export * from './iptables/parse.ts';
export type * from './iptables/rule.ts';
export * from './iptables/trace.ts';
export * from './ipvs/hashes.ts';
export * from './ipvs/weighted-round-robin.ts';
export { getJobDeadline, JobControl } from './job/job-control.ts';
export { hasJobFinalizer, type PodOutcome, podEndTime, podOutcome } from './job/job-pods.ts';
export {
  type JobEnd,
  jobEndMessages,
  jobStartTime,
  knownJobEnd,
  nextJobStatus,
} from './job/job-status.ts';
export * from './kubelet/container-hash.ts';
export * from './kubelet/crash-loop-back-off.ts';
export type * from './kubelet/images.ts';
export * from './kubelet/node/allocatable.ts';
export * from './kubelet/node/conditions.ts';
export * from './kubelet/node/owned-labels.ts';
export * from './kubelet/node/pressure.ts';
export * from './kubelet/pod/conditions.ts';
export * from './kubelet/pod/quality-of-service.ts';
export type * from './kubelet/pod-actions.ts';
export type * from './kubelet/probes.ts';
export type * from './kubelet/runtime.ts';
export type * from './kubernetes.ts';
export * from './labels.ts';
export type * from './lease.ts';
export type * from './list-watch.ts';
export type * from './operator/operator-client.ts';
export * from './operator/website.ts';
export * from './patch/apply-directives.ts';
export { newValue } from './patch/directives.ts';
export * from './patch/json-object.ts';
export type * from './patch/patch-schema.ts';
export * from './proxy/endpoint.ts';
export type * from './proxy/nftables.ts';
export * from './proxy/proxied-port.ts';
export * from './proxy/restore-input.ts';
export * from './proxy/service-port.ts';
export type { Amount, QuantityFormat } from './quantity/amount.ts';
export * from './quantity/arithmetic.ts';
export * from './quantity/format.ts';
export * from './quantity/parse.ts';
export * from './raft/cluster.ts';
export { nameOf, sentenceOf } from './raft/describe-message.ts';
export * from './raft/faults.ts';
export type * from './raft/halves.ts';
export type * from './raft/message.ts';
export * from './raft/network.ts';
export { RaftLog } from './raft/raft-log.ts';
export * from './raft/raft-node.ts';
export * from './raft/safety.ts';
export * from './raft/trace.ts';
export * from './random.ts';
export * from './registry/deletion.ts';
export * from './registry/list-page.ts';
export * from './registry/new-object.ts';
export * from './registry/prepare-object.ts';
export * from './registry/registry-watch.ts';
export type * from './registry.ts';
export * from './registry-client.ts';
export type { PodClaim } from './replicaset/claim-pods.ts';
export { comparePodWorth, isPodReady } from './replicaset/deletion-order.ts';
export { followPods } from './replicaset/follow-pods.ts';
export { PodControl } from './replicaset/pod-control.ts';
export { replicaSetStatus } from './replicaset/replica-set-status.ts';
export { replicaSetOf } from './replicaset/replication-controller.ts';
export * from './replicaset/slow-start.ts';
export type * from './request.ts';
export * from './rollout/replica-set-writer.ts';
export {
  availablePods,
  byAge,
  replicaSetName,
  sizeOf,
  sumOf,
  wantedPods,
} from './rollout/replica-sets.ts';
export { shareReplicas, wasResized } from './rollout/resizing.ts';
export { findNewReplicaSet, nextRevision, revisionOf, setsToDelete } from './rollout/revisions.ts';
export * from './rollout/status.ts';
export * from './rollout/wake-deployments.ts';
export * from './scheduler/term-errors.ts';
export * from './scheduler.ts';
export * from './selectors.ts';
export * from './time.ts';
export { unlessGone } from './unless-gone.ts';
export { claimsOf, defaultClass, referToClaim } from './volumes/new-volume.ts';
export { VolumeControl } from './volumes/volume-control.ts';
