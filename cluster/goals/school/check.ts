import type { Container, Pod } from 'course/kit';
import type { GoalRules } from '../engine/goal.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import { toNanoValue } from '../engine/quantities.ts';
import { checkRequirements } from '../engine/requirements.ts';
import { createPodCheck } from '../engine/workload-pods.ts';

type Resources = NonNullable<Container['resources']>;
type Size = Partial<Record<'millis' | 'bytes', number>>;

const mebi = 2 ** 20;
const numberOf = (quantity: string | number = 0) => Number(toNanoValue(quantity));
const millisOf = ({ resources }: Container) => numberOf(resources?.requests?.cpu) / 1e6;
const bytesOf = ({ resources }: Container) => Math.round(numberOf(resources?.limits?.memory) / 1e9);

/** It names all values, so that no default counts, and is as small as the LimitRanges allow in what it is not asked for. */
async function sizeContainer(cluster: GoalCluster, { millis, bytes }: Size): Promise<Resources> {
  const limits = (await cluster.list('limitranges')).flatMap(({ spec }) => spec?.limits ?? []);
  const leastOf = (resource: string) =>
    Math.max(0, ...limits.map(({ min }) => numberOf(min?.[resource])));
  const cpu = `${millis ?? Math.max(1, leastOf('cpu') / 1e6)}m`;
  const least = Math.max(mebi, Math.round(leastOf('memory') / 1e9));
  return { requests: { cpu, memory: `${least}` }, limits: { cpu, memory: `${bytes ?? least}` } };
}

/** The Pod as admission leaves it, or why it is refused. Nothing is stored. */
function tryPod(
  cluster: GoalCluster,
  all: readonly Resources[],
  activeDeadlineSeconds?: number,
): Promise<Pod | string> {
  const containers = all.map((resources, at) => ({ name: `c${at}`, image: 'web:1', resources }));
  const body = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'course-trial' },
    spec: { containers, activeDeadlineSeconds },
  };
  const url = `/api/v1/namespaces/${cluster.namespace}/pods?dryRun=All`;
  return cluster.request<Pod>({ method: 'POST', url, body }).then(
    (pod) => pod ?? 'the namespace is gone',
    ({ message }: Error) => message,
  );
}

function tellWrongValues(who: string, { spec }: Pod): string | undefined {
  const problem = spec?.containers.find(
    (each) => millisOf(each) !== 100 || bytesOf(each) !== 128 * mebi,
  );
  if (!problem) return undefined;
  const { requests, limits } = problem.resources ?? {};
  const cpu = requests?.cpu ? `a CPU request of ${requests.cpu}` : 'no CPU request';
  const memory = limits?.memory ? `a memory limit of ${limits.memory}` : 'no memory limit';
  return `${who} ${cpu} and ${memory}.`;
}

const checkDefaults: GoalRules['check'] = async (cluster) => {
  const pod = await tryPod(cluster, [{}]);
  if (typeof pod === 'string') return `A Pod that specifies no resources is rejected: ${pod}`;
  return tellWrongValues('A container that specifies no resources gets', pod);
};

const checkLargest: GoalRules['check'] = async (cluster) => {
  // A full quota says nothing about a single container.
  const findRefusal = async (bytes: number) => {
    const answer = await tryPod(cluster, [await sizeContainer(cluster, { bytes })]);
    return typeof answer === 'string' && !answer.includes('exceeded quota') && answer;
  };
  const refusal = await findRefusal(512 * mebi);
  if (refusal) return `A container with a memory limit of 512Mi is rejected: ${refusal}`;
  if (await findRefusal(513 * mebi)) return undefined;
  return 'No per-container rule rejects a memory limit of 513Mi.';
};

/** Sends one Pod that fills what the namespace has left, and one that is a step larger. */
function checkSum(
  what: string,
  [total, step]: readonly [number, number],
  amountOf: (container: Container) => number,
  unit: keyof Size,
): GoalRules['check'] {
  return async (cluster) => {
    const left = (await cluster.list('pods'))
      .filter(({ status }) => status?.phase !== 'Succeeded' && status?.phase !== 'Failed')
      .flatMap(({ spec }) => spec?.containers ?? [])
      .reduce((rest, container) => rest - amountOf(container), total);
    if (left <= 0)
      return `The Pods already add up to ${what} or more, so the check can't test another Pod.`;
    const fill = (sum: number) =>
      Promise.all(spread(sum).map((part) => sizeContainer(cluster, { [unit]: part })));
    const fitting = await tryPod(cluster, await fill(left));
    if (typeof fitting === 'string')
      return `A Pod that brings the total to ${what} is rejected: ${fitting}`;
    // The scope of a quota can leave out the Pods that have a deadline.
    for (const deadline of [undefined, 60]) {
      const over = await tryPod(cluster, await fill(left + step), deadline);
      if (typeof over !== 'string' || !over.includes('exceeded quota'))
        return `No quota rejects a Pod${deadline ? ' with a deadline' : ''} that brings the total above ${what}.`;
    }
    return undefined;
  };
}

/** In three containers, because a single one can have a maximum. */
function spread(sum: number): number[] {
  const third = Math.floor(sum / 3);
  return [third, third, sum - 2 * third];
}

export const check = checkRequirements({
  'Give containers default resources': checkDefaults,
  'Reject containers with a memory limit above 512Mi': checkLargest,
  'Cap total CPU requests at 1 CPU': checkSum('1 CPU of requests', [1000, 1], millisOf, 'millis'),
  'Cap total memory limits at 1Gi': checkSum(
    '1Gi of memory limits',
    [1024 * mebi, mebi],
    bytesOf,
    'bytes',
  ),
  'Run `classroom` with the defaults': createPodCheck('classroom', 1, async (pod) =>
    tellWrongValues('The `classroom` Pod has', pod),
  ),
});
