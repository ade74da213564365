// Checks the practice task in goal.md: setting default resources and a quota for a namespace. The
// learner may name the objects freely, so the rules are tested by creating Pods in dry-run mode.
// Each requirement returns a description of the problem, or undefined if it's met.
import type { Container, Pod } from 'course/kit';
import { msg, t } from '../../../text/messages.ts';
import type { GoalRules } from '../engine/goal.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import { toNanoValue } from '../engine/quantities.ts';
import { checkRequirements } from '../engine/requirements.ts';
import { createPodCheck } from '../engine/workload-pods.ts';

type Resources = NonNullable<Container['resources']>;
type Size = Partial<Record<'millis' | 'bytes', number>>;

const mebibyte = 2 ** 20;
const toNanoUnits = (quantity: string | number = 0) => Number(toNanoValue(quantity));
const getRequestedMillicores = ({ resources }: Container) =>
  toNanoUnits(resources?.requests?.cpu) / 1e6;
const getMemoryLimitBytes = ({ resources }: Container) =>
  Math.round(toNanoUnits(resources?.limits?.memory) / 1e9);

/**
 * Builds a container's resources with every value set, so that no default applies. Unspecified
 * values are the minimum that the LimitRanges allow.
 */
async function sizeContainer(cluster: GoalCluster, { millis, bytes }: Size): Promise<Resources> {
  const limits = (await cluster.list('limitranges')).flatMap(({ spec }) => spec?.limits ?? []);
  const minOf = (resource: string) =>
    Math.max(0, ...limits.map(({ min }) => toNanoUnits(min?.[resource])));
  const cpu = `${millis ?? Math.max(1, minOf('cpu') / 1e6)}m`;
  const minBytes = Math.max(mebibyte, Math.round(minOf('memory') / 1e9));
  return {
    requests: { cpu, memory: `${minBytes}` },
    limits: { cpu, memory: `${bytes ?? minBytes}` },
  };
}

/**
 * Creates a Pod in dry-run mode. Returns the Pod after admission, or the error message if it's
 * rejected.
 */
async function dryRunPod(
  cluster: GoalCluster,
  containerResources: readonly Resources[],
  activeDeadlineSeconds?: number,
): Promise<Pod | string> {
  const containers = containerResources.map((resources, index) => ({
    name: `c${index}`,
    image: 'web:1',
    resources,
  }));
  const pod = { metadata: { name: 'course-trial' }, spec: { containers, activeDeadlineSeconds } };
  return (await cluster.dryRun('pods', pod)) ?? t('the namespace is gone');
}

function checkDefaultValues(message: string, { spec }: Pod): string | undefined {
  const mismatched = spec?.containers.find(
    (each) => getRequestedMillicores(each) !== 100 || getMemoryLimitBytes(each) !== 128 * mebibyte,
  );
  if (!mismatched) return undefined;
  const { requests, limits } = mismatched.resources ?? {};
  const cpu = requests?.cpu
    ? t('a CPU request of {cpu}', { cpu: requests.cpu })
    : t('no CPU request');
  const memory = limits?.memory
    ? t('a memory limit of {memory}', { memory: limits.memory })
    : t('no memory limit');
  return t(message, { cpu, memory });
}

const checkDefaults: GoalRules['check'] = async (cluster) => {
  const pod = await dryRunPod(cluster, [{}]);
  if (typeof pod === 'string')
    return t('A Pod that specifies no resources is rejected: {reason}', { reason: pod });
  return checkDefaultValues(
    msg('A container that specifies no resources gets {cpu} and {memory}.'),
    pod,
  );
};

const checkMaxMemory: GoalRules['check'] = async (cluster) => {
  // Ignore quota errors, which say nothing about per-container limits.
  const findRejection = async (bytes: number) => {
    const result = await dryRunPod(cluster, [await sizeContainer(cluster, { bytes })]);
    return typeof result === 'string' && !result.includes('exceeded quota') && result;
  };
  const rejection = await findRejection(512 * mebibyte);
  if (rejection)
    return t('A container with a memory limit of 512Mi is rejected: {reason}', {
      reason: rejection,
    });
  if (await findRejection(513 * mebibyte)) return undefined;
  return t('No per-container rule rejects a memory limit of 513Mi.');
};

/**
 * Creates a check that dry-runs two Pods: one that exactly fills the remaining quota, and one
 * that's `step` larger.
 */
function createQuotaCheck(
  description: string,
  [total, step]: readonly [number, number],
  amountOf: (container: Container) => number,
  unit: keyof Size,
): GoalRules['check'] {
  return async (cluster) => {
    const remaining = (await cluster.list('pods'))
      .filter(({ status }) => status?.phase !== 'Succeeded' && status?.phase !== 'Failed')
      .flatMap(({ spec }) => spec?.containers ?? [])
      .reduce((rest, container) => rest - amountOf(container), total);
    const quota = t(description);
    if (remaining <= 0)
      return t("The Pods already add up to {quota} or more, so the check can't test another Pod.", {
        quota,
      });
    const buildResources = (sum: number) =>
      Promise.all(splitInThree(sum).map((part) => sizeContainer(cluster, { [unit]: part })));
    const fitting = await dryRunPod(cluster, await buildResources(remaining));
    if (typeof fitting === 'string')
      return t('A Pod that brings the total to {quota} is rejected: {reason}', {
        quota,
        reason: fitting,
      });
    // A quota's scope may exclude Pods that have a deadline, so try both.
    for (const deadline of [undefined, 60]) {
      const over = await dryRunPod(cluster, await buildResources(remaining + step), deadline);
      if (typeof over !== 'string' || !over.includes('exceeded quota'))
        return deadline
          ? t('No quota rejects a Pod with a deadline that brings the total above {quota}.', {
              quota,
            })
          : t('No quota rejects a Pod that brings the total above {quota}.', { quota });
    }
    return undefined;
  };
}

/** Splits an amount across three containers, in case there's a per-container maximum. */
function splitInThree(sum: number): number[] {
  const third = Math.floor(sum / 3);
  return [third, third, sum - 2 * third];
}

/**
 * The learner must set default resources, a per-container memory cap and a quota for the namespace,
 * and get `classroom` running with those defaults.
 */
export const check = checkRequirements({
  [msg('Give containers default resources')]: checkDefaults,
  [msg('Reject containers with a memory limit above 512Mi')]: checkMaxMemory,
  [msg('Cap total CPU requests at 1 CPU')]: createQuotaCheck(
    msg('1 CPU of requests'),
    [1000, 1],
    getRequestedMillicores,
    'millis',
  ),
  [msg('Cap total memory limits at 1Gi')]: createQuotaCheck(
    msg('1Gi of memory limits'),
    [1024 * mebibyte, mebibyte],
    getMemoryLimitBytes,
    'bytes',
  ),
  [msg('Run `classroom` with the defaults')]: createPodCheck('classroom', 1, async (pod) =>
    checkDefaultValues(msg('The `classroom` Pod has {cpu} and {memory}.'), pod),
  ),
});
