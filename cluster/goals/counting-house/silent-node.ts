import type { Pod, StatefulSet, Stored } from 'course/kit';
import type { Call } from '#scene';
import { t } from '../../../text/messages.ts';
import { isReady } from '../../diagnosis/objects.ts';
import type { Decisions } from '../engine/decisions.ts';
import type { StageRules } from '../engine/goal.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import { readGoalState, saveGoalState } from '../engine/goal-state.ts';
import { requireStep } from '../engine/outage/polling.ts';
import { silenceNode } from '../engine/silence-node.ts';
import { describeMissingRack, runInRack } from './rack.ts';
import { checkDisks, checkShards } from './shards.ts';

interface Silence {
  readonly node: string;
  /** Whether the stage has had to begin again, which undid the learner's work. */
  readonly isRepeat: boolean;
}

type PlanCall = Call<[StatefulSet, Stored<Pod>[]], { readonly create: readonly number[] }>;

const decisions: Decisions<PlanCall> = {
  exercise: 'controllers/statefulset',
  listens: ['planPods'],
  async summarize(calls) {
    const call = calls.findLast(({ result }) => result.create.includes(0));
    if (!call) return [];
    const names = call.args[1].map(({ metadata }) => metadata.name);
    const meaning = t(
      'Your `needOf` decides whether to wait for the old `ledger-0`. Here, your `fillOrdinals` asked for a new one.',
    );
    const answered = `create: [${call.result.create.map((ordinal) => `ledger-${ordinal}`).join(', ')}]`;
    return [{ asked: `planPods(ledger, [${names.join(', ')}])`, answered, meaning }];
  },
};

/** The learner must move the shards off a node that's silent, but still writing to their disks. */
export const silentNodeStage: StageRules = {
  prepare: (cluster) => requireStep(cluster, () => keepNodeSilent(cluster)),
  async check(cluster) {
    const obstacle = await keepNodeSilent(cluster);
    if (obstacle) return obstacle;
    const { node, isRepeat } = await readGoalState<Silence>(cluster);
    const problem = await checkFailover(cluster, node);
    if (!problem || !isRepeat) return problem;
    const notice = t('The node came back, so this stage began again with both nodes switched on.');
    return `${problem}\n${notice}`;
  },
  decisions,
};

/**
 * Silences the node of `ledger-0`, unless a node is already silent. A restart of the cluster brings
 * that node back, and the stage then begins again. Returns what it's waiting for.
 */
async function keepNodeSilent(cluster: GoalCluster): Promise<string | undefined> {
  const earlier = await readGoalState<Silence | null>(cluster, null);
  if (earlier && !isReady((await cluster.get('nodes', earlier.node)) ?? {})) return undefined;
  await runInRack(cluster, 'for node in node-1 node-2; do echo on > power/$node; done');
  for (const { metadata } of await cluster.list('nodes')) {
    await cluster.patch('nodes', metadata.name, { spec: { taints: null, unschedulable: null } });
  }
  const problem = await checkShards(cluster);
  if (problem) return t('This stage begins once the ledger is healthy. {problem}', { problem });
  const node = (await cluster.get('pods', 'ledger-0'))!.spec!.nodeName!;
  await saveGoalState<Silence>(cluster, { node, isRepeat: earlier !== null });
  await silenceNode(cluster, node);
  return undefined;
}

async function checkFailover(cluster: GoalCluster, node: string): Promise<string | undefined> {
  const stranded = (await cluster.list('pods')).find(
    ({ metadata, spec }) => metadata.name.startsWith('ledger-') && spec?.nodeName === node,
  );
  if (!stranded) return (await checkShards(cluster)) ?? checkPoweredOff(cluster, node);
  const damage = await checkDisks(cluster);
  if (damage) return damage;
  if (!(await cluster.get('nodes', node)))
    return t('✓ `{node}` is deleted. Its Pods are removed after about 40 seconds.', { node });
  return t('`{name}` is still on `{node}`, as far as Kubernetes knows.', {
    name: stranded.metadata.name,
    node,
  });
}

/** Without this, the check could pass in the moment before the old Pod writes its next row. */
async function checkPoweredOff(cluster: GoalCluster, node: string): Promise<string | undefined> {
  const power = await runInRack(cluster, `cat power/${node} || :`);
  if (power === undefined) return describeMissingRack();
  if (/off/i.test(power)) return undefined;
  return t('The shards have moved, but `{node}` could still write to their disks.', { node });
}
