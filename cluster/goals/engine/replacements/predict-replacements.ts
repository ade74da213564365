import {
  type DaemonSet,
  type Deployment,
  isPodReady,
  type Pod,
  type PodSpec,
  type StatefulSet,
  type Stored,
  type StringMap,
} from 'course/kit';
import { defaultPodResources } from '../../../kubernetes/apiserver/admission/limits/limit-ranger.ts';
import { defaultRequests } from '../../../kubernetes/apiserver/defaults-and-validation/pods/default-pod-spec.ts';
import type { GoalCluster } from '../goal-cluster.ts';
import { listOwnedPods } from '../workload-pods.ts';

/** The kinds of object that replace their Pods. */
export const workloadKinds = ['Deployment', 'StatefulSet', 'DaemonSet'] as const;

export type Workload = Stored<Deployment | StatefulSet | DaemonSet>;

/** A ready Pod, and the Pod that its workload would create in its place. */
export interface Replacement {
  /** A client for the workload's namespace. */
  readonly cluster: GoalCluster;
  readonly workload: Workload;
  readonly pod: Stored<Pod>;
  /** The spec that the workload's controller would submit. */
  readonly template: PodSpec;
  /** The new Pod after admission. Its labels omit the revision hash, which a rollout changes. */
  readonly next: {
    readonly namespace: string;
    readonly labels: StringMap;
    readonly spec: PodSpec;
  };
  /** The apiserver's error message, if it would reject the new Pod. */
  readonly rejection?: string;
}

/** The labels that a StatefulSet's Pod gets back when it's replaced. */
const identityLabel = /^(statefulset\.kubernetes\.io\/pod-name|apps\.kubernetes\.io\/pod-index)$/;

/** Predicts the replacement for each of a workload's ready Pods, without changing anything. */
export async function predictReplacements(
  goalCluster: GoalCluster,
  workload: Workload,
): Promise<Replacement[]> {
  const cluster = goalCluster.inNamespace(workload.metadata.namespace!);
  const pods = (await listOwnedPods(cluster, workload)).filter(isPodReady);
  return Promise.all(
    pods.map(async (pod) => {
      const submitted = buildPod(workload, pod);
      const { admitted, ...outcome } = await admit(cluster, submitted);
      const labels = admitted.metadata?.labels ?? {};
      const next = { namespace: cluster.namespace, labels, spec: admitted.spec! };
      return { cluster, workload, pod, template: submitted.spec!, next, ...outcome };
    }),
  );
}

function buildPod(workload: Workload, old: Pod): Pod {
  const { metadata, spec } = workload.spec!.template;
  // A generated name would end up in a rejection, and make the check's message change every time.
  const name = `${workload.metadata.name}-replacement`;
  if (workload.kind !== 'StatefulSet') return { metadata: { ...metadata, name }, spec: spec! };
  const { serviceName, volumeClaimTemplates = [] } = (workload as StatefulSet).spec!;
  const isClaimed = (volume: { readonly name: string }) =>
    volumeClaimTemplates.some((claim) => claim.metadata?.name === volume.name);
  const volumes = [
    ...(old.spec?.volumes ?? []).filter(isClaimed),
    ...(spec?.volumes ?? []).filter((volume) => !isClaimed(volume)),
  ];
  const identity = Object.entries(old.metadata?.labels ?? {}).filter(([key]) =>
    identityLabel.test(key),
  );
  const labels = { ...metadata?.labels, ...Object.fromEntries(identity) };
  return {
    metadata: { ...metadata, name, labels },
    spec: { ...spec!, volumes, subdomain: serviceName || undefined },
  };
}

/**
 * Creates the Pod in dry-run mode. A full quota doesn't count as a rejection, because the old Pod
 * would free its share. In that case, only the namespace's default resources are applied.
 */
async function admit(
  cluster: GoalCluster,
  pod: Pod,
): Promise<{ readonly admitted: Pod; readonly rejection?: string }> {
  const result = await cluster.dryRun('pods', pod);
  if (typeof result !== 'string') return { admitted: result ?? pod };
  if (!result.includes('exceeded quota')) return { admitted: pod, rejection: result };
  const limits = (await cluster.list('limitranges')).flatMap(({ spec }) => spec?.limits ?? []);
  const admitted = defaultPodResources({ ...pod, spec: defaultPodRequests(pod.spec!) }, limits);
  return { admitted: admitted as Pod };
}

function defaultPodRequests(spec: PodSpec): PodSpec {
  return { ...spec, containers: spec.containers.map(defaultRequests) };
}
