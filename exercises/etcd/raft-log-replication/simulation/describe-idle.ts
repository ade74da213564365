import { plural, t } from '#simulation';
import type { ElectionTimers } from './election-timers.ts';
import { type PeerView, timing } from './peer.ts';
import { findLeaders, type RaftCluster } from './raft-cluster.ts';

/** Describes a tick in which nothing happened. */
export function describeIdle(
  cluster: RaftCluster,
  views: readonly PeerView[],
  timers: ElectionTimers,
): string {
  const { network, running } = cluster.nodes;
  if (network.flights.length > 0)
    return plural(
      'No node sends anything new. {count} message is still in flight.',
      'No node sends anything new. {count} messages are still in flight.',
      network.flights.length,
    );
  if (running.length === 0 || findLeaders(views).length > 0) return t('No node sends anything.');
  const { electionTick } = timing;
  return plural(
    "There's no leader, and no node sends anything. The longest wait so far is {count} tick. After {min} to {max} ticks, a node asks for votes.",
    "There's no leader, and no node sends anything. The longest wait so far is {count} ticks. After {min} to {max} ticks, a node asks for votes.",
    Math.max(...running.map((id) => timers.elapsed(id))),
    { min: electionTick, max: 2 * electionTick - 1 },
  );
}
