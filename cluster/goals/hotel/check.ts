import { randomInt } from 'node:crypto';
import type { WatchResponse } from 'course/kit';
import type { Call } from '#scene';
import { t } from '../../../text/messages.ts';
import type { Decisions } from '../engine/decisions.ts';
import { checkHistory, getRevision, keepHistory } from '../engine/etcd-history.ts';
import type { GoalRules } from '../engine/goal.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import { readGoalState, saveGoalState } from '../engine/goal-state.ts';

interface State {
  readonly unbilled: readonly string[];
  readonly lastSeenRevision: number;
}

/**
 * The last event that the program saw and the first one that it missed are both checkouts, so a
 * watch that starts too early or too late gives a wrong answer.
 */
export const prepare: GoalRules['prepare'] = async (cluster) => {
  await keepHistory(cluster);
  const staying = pickRoom(1);
  const billed = pickRoom(4);
  const reoccupied = pickRoom(3);
  const vacated = pickRoom(6);
  const brief = pickRoom(2);
  const latest = pickRoom(5);
  for (const room of [staying, reoccupied, billed]) await checkIn(cluster, room);
  const log = [
    `resourceVersion ${await getRevision(cluster)}: listed ${staying}, ${reoccupied} and ${billed}`,
  ];
  await checkIn(cluster, vacated);
  log.push(`resourceVersion ${await getRevision(cluster)}: ${vacated} checked in`);
  await cluster.delete('configmaps', billed);
  const lastSeenRevision = await getRevision(cluster);
  log.push(
    `resourceVersion ${lastSeenRevision}: ${billed} checked out, bill sent`,
    'out of memory',
  );

  await cluster.delete('configmaps', reoccupied);
  await checkIn(cluster, brief);
  await cluster.patch('configmaps', staying, { data: { guests: '3' } });
  await cluster.delete('configmaps', vacated);
  await checkIn(cluster, reoccupied);
  await cluster.delete('configmaps', brief);
  await checkIn(cluster, latest);
  await cluster.patch('configmaps', 'billing', { data: { log: log.join('\n') } });
  await saveGoalState<State>(cluster, { unbilled: [reoccupied, vacated, brief], lastSeenRevision });
};

/** `unbilled` must name exactly the rooms that were deleted after the program's last event. */
export const check: GoalRules['check'] = async (cluster) => {
  const { unbilled, lastSeenRevision } = await readGoalState<State>(cluster);
  const answer = (await cluster.get('configmaps', 'billing'))?.data?.unbilled ?? '';
  const rooms = (answer.match(/\d+/g) ?? []).map((number) => `room-${number}`);
  const problem = compareRooms(rooms, unbilled);
  return problem && ((await checkHistory(cluster, lastSeenRevision)) ?? problem);
};

export const decisions: Decisions<Call<[watchId: number], WatchResponse[]>> = {
  exercise: 'etcd/watch',
  listens: ['WatchHub.drain'],
  async summarize(calls, cluster) {
    // These calls contain the answer, and the setup has already made some of them.
    if (await check(cluster)) return [];
    const { unbilled } = await readGoalState<State>(cluster);
    const replays = calls.map(({ result }) =>
      result
        .flatMap(({ events }) => events)
        .filter(({ kv }) => kv.key.includes('/hotel/room-'))
        .map(({ type, kv }) => `${type} ${kv.key.split('/').at(-1)}`),
    );
    const replay = replays.findLast((events) =>
      unbilled.every((room) => events.includes(`DELETE ${room}`)),
    );
    return [
      replay && {
        asked: t('drain(a watch of the rooms)'),
        answered: replay.join(', '),
        meaning: t(
          'Your hub replayed these changes from the history, and the apiserver turned them into your events.',
        ),
      },
    ];
  },
};

function pickRoom(floor: number): string {
  return `room-${floor}${randomInt(10, 100)}`;
}

function checkIn(cluster: GoalCluster, name: string): Promise<void> {
  return cluster.create('configmaps', { metadata: { name }, data: { guests: '2' } });
}

function compareRooms(rooms: readonly string[], unbilled: readonly string[]): string | undefined {
  if (rooms.length === 0) return t('The ConfigMap `billing` has no room numbers under `unbilled`.');
  if (!unbilled.every((room) => rooms.includes(room)))
    return t('Some guests who checked out would get no bill.');
  return rooms.length > unbilled.length
    ? t("Some guests would be billed twice, or before they've checked out.")
    : undefined;
}
