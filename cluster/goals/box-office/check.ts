import type { ConfigMap, Stored } from 'course/kit';
import type { Call, CallSummary } from '#scene';
import { t } from '../../../text/messages.ts';
import type { Decisions } from '../engine/decisions.ts';
import type { GoalRules } from '../engine/goal.ts';
import { readGoalState, saveGoalState } from '../engine/goal-state.ts';
import { findLogLine } from '../engine/outage/api-clients.ts';
import { requireStep } from '../engine/outage/polling.ts';
import { suggestRestart } from '../engine/suggest-restart.ts';
import { waitForPod } from '../engine/wait-for-pods.ts';

interface State {
  readonly clerkUid: string;
  /** Changes with the Pod's spec, as when it's paused with another image. */
  readonly clerkGeneration: number | undefined;
  readonly showUid: string;
}

type UpdateCall = Call<[ConfigMap], Stored<ConfigMap>>;

export const prepare: GoalRules['prepare'] = async (cluster) => {
  const clerk = await waitForPod(cluster, 'clerk');
  await requireStep(cluster, async () =>
    (await findLogLine(cluster, clerk, /^Sold/)) ? undefined : describeNoSale(),
  );
  const show = (await cluster.get('configmaps', 'show'))!;
  await saveGoalState<State>(cluster, {
    clerkUid: clerk.metadata.uid,
    clerkGeneration: clerk.metadata.generation,
    showUid: show.metadata.uid,
  });
};

/**
 * The original clerk must sell at the new price, which it only does if no sale was lost. A write
 * without a version that lands between two sales leaves the same state, so it passes too.
 */
export const check: GoalRules['check'] = async (cluster) => {
  const { clerkUid, clerkGeneration, showUid } = await readGoalState<State>(cluster);
  const clerk = await cluster.get('pods', 'clerk');
  if (clerk?.metadata.uid !== clerkUid || clerk.metadata.generation !== clerkGeneration)
    return suggestRestart(cluster, t('The clerk was stopped.'));
  if ((await cluster.get('configmaps', 'show'))?.metadata.uid !== showUid)
    return suggestRestart(
      cluster,
      t('The ConfigMap `show` was deleted, which no version check protects against.'),
    );
  const price = (await findLogLine(cluster, clerk, /^Sold/))?.split(' ').at(-1);
  if (price === '12') return undefined;
  const line = await findLogLine(cluster, clerk, /^Undid/);
  if (line) return t("A write had the wrong count. The clerk's log says: `{line}`", { line });
  return price ? t('Tickets cost {price}.', { price }) : describeNoSale();
};

export const decisions: Decisions<UpdateCall> = {
  exercise: 'apiserver/registry',
  listens: ['Registry.update'],
  async summarize(calls, _, failedCalls) {
    const writes = calls.filter(({ result }) => result.data?.tickets !== undefined);
    const index = writes.findLastIndex(({ result }) => !result.data!.tickets!.includes('price=12'));
    if (index < 0) return [];
    const [before, change, after] = writes.slice(index);
    // The clerk gets conflicts too, but it only sends the new price once that has been stored.
    const conflict = failedCalls.findLast(
      ({ args: [{ data, metadata }], thrown }) =>
        thrown.status?.reason === 'Conflict' &&
        data?.tickets?.includes('price=12') &&
        Number(metadata?.resourceVersion) < Number(before?.result.metadata.resourceVersion),
    );
    return [
      before && change && summarizeUpdate(before, t('This was the last write before yours.')),
      conflict && {
        asked: formatUpdate(conflict.args[0]),
        answered: '409 Conflict',
        meaning: t('Your version was out of date, so your registry rejected the write.'),
      },
      change &&
        summarizeUpdate(
          change,
          change.args[0].metadata?.resourceVersion
            ? t(
                "The version matched, so your registry stored your price. (If you sent a patch without a version, the apiserver filled in the latest, which doesn't protect a sale that came in between.)",
              )
            : t(
                'Your update had no version to check, so nothing protected a sale that came in between.',
              ),
        ),
      after && summarizeUpdate(after, t('The next sale built on your version.')),
    ];
  },
};

function summarizeUpdate({ args: [sent], result }: UpdateCall, meaning: string): CallSummary {
  const answered = `resourceVersion ${result.metadata.resourceVersion}`;
  return { asked: formatUpdate(sent), answered, meaning };
}

function formatUpdate({ data, metadata }: ConfigMap): string {
  return `update({ tickets: "${data?.tickets}", resourceVersion: "${metadata?.resourceVersion ?? ''}" })`;
}

function describeNoSale(): string {
  return t("The clerk hasn't sold a ticket. Its log may say why.");
}
