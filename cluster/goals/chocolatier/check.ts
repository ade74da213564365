import { randomInt } from 'node:crypto';
import type { ConfigMap, KeyValue, KeyValueEvent, RangeResponse } from 'course/kit';
import type { Call } from '#scene';
import { t } from '../../../text/messages.ts';
import type { Decisions } from '../engine/decisions.ts';
import { checkHistory, getRevision, keepHistory } from '../engine/etcd-history.ts';
import type { GoalRules } from '../engine/goal.ts';
import { readGoalState, saveGoalState } from '../engine/goal-state.ts';

const key = '/registry/configmaps/chocolatier/recipe';

interface State {
  /** The amounts in every version of the recipe, oldest first. */
  readonly versions: readonly string[];
  /** The index of the version that the script found. */
  readonly answer: number;
  readonly startRevision: number;
  readonly originalUid: string;
}

type ReadCall = Call<[keyOrRevision: unknown], RangeResponse | KeyValueEvent[]>;

/** The versions all look alike, and the answer is neither the first nor the last. */
export const prepare: GoalRules['prepare'] = async (cluster) => {
  await keepHistory(cluster);
  const versions: string[] = [];
  const rewriteRecipe = async (): Promise<void> => {
    for (let remaining = randomInt(3, 7); remaining > 0; remaining--) {
      const amounts = `cocoa ${randomInt(100, 1000)}, sugar ${randomInt(100, 1000)}, milk ${randomInt(100, 1000)}`;
      versions.push(amounts);
      await cluster.patch('configmaps', 'recipe', { data: { amounts } });
    }
  };
  await rewriteRecipe();
  const answer = versions.length - 1;
  const originalUid = (await cluster.get('configmaps', 'recipe'))!.metadata.uid;
  await cluster.create('configmaps', { metadata: { name: 'lock' }, data: { holder: 'migration' } });
  const startRevision = await getRevision(cluster);
  await rewriteRecipe();
  await cluster.delete('configmaps', 'recipe');
  await cluster.create('configmaps', { metadata: { name: 'report' }, data: { result: 'done' } });
  await saveGoalState<State>(cluster, { versions, answer, startRevision, originalUid });
};

/** The ConfigMap must be back, with the amounts from just before the script's first write. */
export const check: GoalRules['check'] = async (cluster) => {
  const { versions, answer, startRevision } = await readGoalState<State>(cluster);
  const amounts = (await cluster.get('configmaps', 'recipe'))?.data?.amounts?.trim();
  if (amounts === versions[answer]) return undefined;
  const problem = await checkHistory(cluster, startRevision);
  if (problem) return problem;
  if (amounts === undefined) return t('There is no ConfigMap `recipe` with the key `amounts`.');
  return versions.includes(amounts)
    ? t('The recipe once had those amounts, but not when the script started.')
    : t('The recipe never had the amounts `{amounts}`.', { amounts });
};

export const decisions: Decisions<ReadCall> = {
  exercise: 'etcd/mvcc-store',
  // A watch can reveal the old value too.
  listens: ['MvccStore.range', 'MvccStore.changes'],
  async summarize(calls, cluster) {
    // These calls contain the answer, and the setup has already made some of them.
    if (await check(cluster)) return [];
    const { versions, answer, originalUid } = await readGoalState<State>(cluster);
    const isAnswer = (kv: KeyValue): boolean =>
      kv.key === key && kv.value.includes(originalUid) && kv.value.includes(versions[answer]!);
    const call = calls.findLast((each) => listValues(each).some(isAnswer));
    if (!call) return [];
    const { data }: ConfigMap = JSON.parse(listValues(call).find(isAnswer)!.value);
    return [
      {
        // The number would be a region's own, and not the one that the learner typed.
        asked:
          call.name === 'MvccStore.range'
            ? t('range("{key}", the old revision)', { key: String(call.args[0]) })
            : t('changes(the old revision)'),
        answered: `recipe: ${JSON.stringify(data)}`,
        meaning: t(
          'Your store still had this version, although the script overwrote it {count} times and deleted it.',
          {
            count: versions.length - 1 - answer,
          },
        ),
      },
    ];
  },
};

function listValues({ result }: ReadCall): readonly KeyValue[] {
  return Array.isArray(result) ? result.map(({ kv }) => kv) : result.kvs;
}
