// After a slow fix, the cluster may do nothing for minutes, because whatever kept failing is in a
// long back-off. That looks exactly like a fix that didn't work, so the check explains it.
import {
  apiResources,
  controllerOf,
  type Event,
  type Pod,
  type PodTemplateSpec,
  type StatefulSet,
  type Stored,
} from 'course/kit';
import { plural, t } from '../../../text/messages.ts';
import type { GoalCluster } from './goal-cluster.ts';
import { goalLabel } from './goal-label.ts';

/** The resources whose controllers create Pods. */
const podOwners = ['replicasets', 'statefulsets', 'daemonsets', 'jobs'] as const;
/** A shorter wait is over before the learner could act on it. */
const minControllerWaitMs = 3000;
/** A crash loop's first delays are short, and mentioning them would only be noise. */
const minRestarts = 3;
const firstRestartDelaySeconds = 10;
const maxRestartDelaySeconds = 300;

/** Adds a line to a check's message for each back-off in the goal's namespaces. */
export async function explainBackOffs(cluster: GoalCluster, missing: string): Promise<string> {
  // The goal may have broken the control plane.
  return [missing, ...(await describeBackOffs(cluster).catch(() => []))].join('\n');
}

/** Says what's waiting out a back-off in the goal's namespaces, and how to skip the wait. */
export async function describeBackOffs(goalCluster: GoalCluster): Promise<string[]> {
  const notes: (string | undefined)[] = [];
  for (const { metadata } of await goalCluster.list('namespaces')) {
    if (metadata.labels?.[goalLabel] !== goalCluster.namespace) continue;
    const cluster = goalCluster.inNamespace(metadata.name);
    for (const owner of await listFailedCreators(cluster))
      notes.push(await describeControllerBackOff(cluster, owner));
    notes.push(describeCrashLoops(cluster, await cluster.list('pods')));
  }
  return notes.filter((note) => note !== undefined);
}

async function listFailedCreators(cluster: GoalCluster): Promise<Event['involvedObject'][]> {
  const url = `/api/v1/namespaces/${cluster.namespace}/events?fieldSelector=reason%3DFailedCreate`;
  const objects = (await cluster.listAt<Event>(url)).map(({ involvedObject }) => involvedObject);
  return [...new Map(objects.map((object) => [object.uid, object])).values()];
}

/** Describes a controller that couldn't create Pods earlier, if it would succeed now. */
async function describeControllerBackOff(
  cluster: GoalCluster,
  { kind = '', name = '', uid }: Event['involvedObject'],
): Promise<string | undefined> {
  const resource = podOwners.find((each) => apiResources[each].kind === kind);
  if (!resource) return undefined;
  const { namespace } = cluster;
  const query = { to: `${kind.toLowerCase()} controller`, about: `${namespace}/${name}` };
  const waitMs = await cluster.queryComponent<number>(query);
  const owner = waitMs >= minControllerWaitMs && (await cluster.get(resource, name));
  if (!owner || owner.metadata.uid !== uid || !(await wouldAdmit(cluster, owner.spec)))
    return undefined;
  const parent = controllerOf(owner);
  // Any change wakes the controller. A rollout is the familiar one, but would replace running Pods.
  const hasPods = (await cluster.list('pods')).some((pod) => controllerOf(pod)?.uid === uid);
  const command =
    parent?.kind === 'Deployment' && !hasPods
      ? `rollout restart deployment ${parent.name}`
      : `annotate ${kind.toLowerCase()} ${name} retry=${owner.metadata.resourceVersion} --overwrite`;
  return plural(
    'The Pods of `{name}` would be admitted now, but their controller is in back-off for up to {count} more minute. To skip the wait: `{command}`',
    'The Pods of `{name}` would be admitted now, but their controller is in back-off for up to {count} more minutes. To skip the wait: `{command}`',
    Math.ceil(waitMs / 60_000),
    { name: parent?.name ?? name, command: `kubectl -n ${namespace} ${command}` },
  );
}

/** Creates one of a workload's Pods in dry-run mode. */
async function wouldAdmit(
  cluster: GoalCluster,
  workload:
    | (Pick<NonNullable<StatefulSet['spec']>, 'volumeClaimTemplates'> & {
        template?: PodTemplateSpec;
      })
    | undefined,
): Promise<boolean> {
  const { metadata, spec } = workload?.template ?? {};
  const claims = (workload?.volumeClaimTemplates ?? []).map(({ metadata: { name } = {} }) => ({
    name,
    persistentVolumeClaim: { claimName: name },
  }));
  const result = await cluster.dryRun('pods', {
    metadata: { ...metadata, generateName: 'course-trial-' },
    spec: { ...spec, volumes: [...(spec?.volumes ?? []), ...claims] },
  });
  return typeof result === 'object';
}

/**
 * Describes the Pods in a long crash loop that would be replaced if they were deleted. Nobody can
 * know whether their next run will succeed.
 */
function describeCrashLoops(
  { namespace }: GoalCluster,
  pods: readonly Stored<Pod>[],
): string | undefined {
  const looping = pods.filter(
    (pod) =>
      !pod.metadata.deletionTimestamp &&
      /^(ReplicaSet|StatefulSet|DaemonSet)$/.test(controllerOf(pod)?.kind ?? '') &&
      countLoopRestarts(pod) >= minRestarts,
  );
  if (looping.length === 0) return undefined;
  const restarts = Math.max(...looping.map(countLoopRestarts));
  const seconds = Math.min(firstRestartDelaySeconds * 2 ** (restarts - 1), maxRestartDelaySeconds);
  const names = looping.map(({ metadata }) => metadata.name).join(' ');
  return t(
    "A container that keeps stopping is in back-off, for up to {seconds} seconds. If you've removed the cause, skip the wait: `{command}`",
    { seconds, command: `kubectl -n ${namespace} delete pod ${names}` },
  );
}

/** Returns the highest restart count among a Pod's containers that are in back-off. */
function countLoopRestarts({ status }: Pod): number {
  const counts = [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])]
    .filter(({ state }) => state?.waiting?.reason === 'CrashLoopBackOff')
    .map(({ restartCount }) => restartCount);
  return Math.max(0, ...counts);
}
