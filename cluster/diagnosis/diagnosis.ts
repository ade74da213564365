import { accessChecks } from './checks/access.ts';
import { admissionChecks } from './checks/admission.ts';
import { autoscalingChecks } from './checks/autoscaling.ts';
import { daemonSetChecks } from './checks/daemon-sets.ts';
import { deviceChecks } from './checks/devices.ts';
import { dnsChecks } from './checks/dns.ts';
import { flowControlChecks } from './checks/flow-control.ts';
import { helmChecks } from './checks/helm.ts';
import { imageChecks } from './checks/images.ts';
import { ingressChecks } from './checks/ingress.ts';
import { jobChecks } from './checks/jobs.ts';
import { keyChecks } from './checks/keys.ts';
import { logChecks } from './checks/logs.ts';
import { memberChecks } from './checks/members.ts';
import { nodeFailureChecks, nodeStartupChecks } from './checks/nodes.ts';
import { objectChecks } from './checks/objects.ts';
import { operatorChecks } from './checks/operators.ts';
import { patchChecks } from './checks/patches.ts';
import { podAffinityChecks } from './checks/pod-affinity.ts';
import { podChecks } from './checks/pods.ts';
import { policyChecks } from './checks/policies.ts';
import { schedulingChecks } from './checks/scheduling.ts';
import { serviceChecks } from './checks/services.ts';
import { volumeChecks } from './checks/volumes.ts';
import { workloadChecks } from './checks/workloads.ts';
import type { DiagnosisCheck } from './diagnosis-cluster.ts';

/**
 * The checks, grouped into stages. A check depends only on ready nodes and on earlier checks in its
 * own stage.
 */
export const stages: readonly (readonly DiagnosisCheck[])[] = [
  keyChecks,
  memberChecks,
  nodeStartupChecks,
  accessChecks,
  flowControlChecks,
  objectChecks,
  patchChecks,
  admissionChecks,
  helmChecks,
  schedulingChecks,
  podAffinityChecks,
  deviceChecks,
  podChecks,
  imageChecks,
  workloadChecks,
  daemonSetChecks,
  jobChecks,
  autoscalingChecks,
  volumeChecks,
  ingressChecks,
  serviceChecks,
  policyChecks,
  logChecks,
  dnsChecks,
  operatorChecks,
  nodeFailureChecks,
];

/**
 * Every check that a correct cluster must pass. Lower layers come first, because a bug there often
 * causes later failures too.
 */
export const diagnosisChecks: readonly DiagnosisCheck[] = stages.flat();
