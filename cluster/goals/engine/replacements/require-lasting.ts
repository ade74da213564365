// A fix that only exists in the current Pods doesn't count. Deleting them would prove it, but would
// also undo a learner's experiment, interrupt the goals that forbid downtime, and repeat every slow
// check. So we predict each Pod's replacement and look for differences that matter.
import { deepEqual, type Pod, type PodSpec, type Stored } from 'course/kit';
import { t } from '../../../../text/messages.ts';
import { listContainers } from '../../../kubernetes/objects/pod-resources.ts';
import type { GoalRules } from '../goal.ts';
import type { GoalCluster } from '../goal-cluster.ts';
import { describeCannotTest } from '../trials/cannot-test.ts';
import { passesProbeInCopy, probeKinds } from '../trials/fresh-copy.ts';
import { ObservedCluster } from './observed-cluster.ts';
import {
  predictReplacements,
  type Replacement,
  type Workload,
  workloadKinds,
} from './predict-replacements.ts';
import { checkAddresses, checkConnections, checkSelectors } from './selection.ts';
import { checkSpecDrift } from './spec-drift.ts';
import {
  checkAdmitted,
  checkReferences,
  checkSchedulable,
  checkVariables,
} from './start-requirements.ts';

type Check = GoalRules['check'];

/** Returns why the goal would no longer be reached after this replacement. */
type ReplacementCheck = (
  replacement: Replacement,
  all: readonly Replacement[],
) => string | undefined | Promise<string | undefined>;

/** `checkProbes` comes last, because it starts a Pod. */
const replacementChecks: readonly ReplacementCheck[] = [
  checkAdmitted,
  checkSpecDrift,
  checkSchedulable,
  checkReferences,
  checkVariables,
  checkSelectors,
  checkAddresses,
  checkConnections,
  checkProbes,
];

/**
 * Extends a goal's check, so that it only passes if it would still pass with new Pods. This covers
 * the workloads that the check reads by name, so the learner's own experiments don't matter.
 */
export function requireLasting(check: Check): Check {
  return async (cluster) => {
    const workloads = new Map<string, Workload>();
    const observed = new ObservedCluster(cluster, (response) => {
      if (workloadKinds.some((kind) => kind === response.kind))
        workloads.set(response.metadata!.uid!, response as Workload);
      return response;
    });
    const missing = await check(observed);
    if (missing !== undefined) return missing;
    const predictions = [...workloads.values()].map((each) => predictReplacements(cluster, each));
    const all = (await Promise.all(predictions)).flat();
    const reason = (await findProblem(all)) ?? (await checkWithNextResources(cluster, check, all));
    return (
      reason &&
      t('It works now, but it has to last when the Pods are replaced. {reason}', { reason })
    );
  };
}

async function findProblem(all: readonly Replacement[]): Promise<string | undefined> {
  for (const check of replacementChecks) {
    for (const replacement of all) {
      const problem = await check(replacement, all);
      if (problem) return problem;
    }
  }
  return undefined;
}

/**
 * Catches a fix made with `kubectl exec`. If no copy can run, for example because of a quota, the
 * learner gets the benefit of the doubt.
 */
async function checkProbes({ cluster, workload, pod }: Replacement, all: readonly Replacement[]) {
  // A workload's Pods have the same template, so one copy is enough.
  if (all.find((each) => each.workload === workload)?.pod !== pod) return undefined;
  for (const kind of probeKinds) {
    if ((await passesProbeInCopy(cluster, pod, kind).catch(describeCannotTest)) === false)
      return t(
        'A new Pod of `{name}` fails its `{probe}`. Changes made inside a container are lost with it.',
        { name: workload.metadata.name, probe: kind },
      );
  }
  return undefined;
}

/**
 * Resources that the template leaves open can differ for a harmless reason, such as a new
 * LimitRange. Only the goal knows, so its check runs again and sees the replacements' resources.
 */
async function checkWithNextResources(
  cluster: GoalCluster,
  check: Check,
  all: readonly Replacement[],
): Promise<string | undefined> {
  const changed = all.filter(
    ({ pod, next }) => !deepEqual(resourcesOf(pod.spec!), resourcesOf(next.spec)),
  );
  if (changed.length === 0) return undefined;
  const replace = (pod: Stored<Pod>): Pod => {
    const { next } = changed.find((each) => each.pod.metadata.uid === pod.metadata.uid) ?? {};
    return next ? { ...pod, spec: { ...next.spec, nodeName: pod.spec?.nodeName } } : pod;
  };
  const missing = await check(
    new ObservedCluster(cluster, (response) =>
      response.kind === 'PodList'
        ? { ...response, items: (response.items as Stored<Pod>[]).map(replace) }
        : response,
    ),
  );
  return (
    missing && t('New Pods would get other resources, with this result: {missing}', { missing })
  );
}

function resourcesOf(spec: PodSpec) {
  return [spec, ...listContainers({ spec })].map(({ resources }) => ({
    requests: resources?.requests ?? {},
    limits: resources?.limits ?? {},
  }));
}
