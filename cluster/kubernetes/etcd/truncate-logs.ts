import type { Cluster } from 'course/kit';
import type { Member } from './member.ts';

/**
 * The number of entries at which the log is truncated. The real etcd uses 100,000, but a learner's
 * log is faster with fewer.
 */
const maxLogEntries = 1000;
/** The total entry length at which the log is truncated. */
const maxLogCharacters = 8 * 2 ** 20;

/** Returns how full a member's log is, where 1 means that it's due for truncation. */
export function getLogFullness({ appliedIndex, appliedCharacters }: Member): number {
  return Math.max(appliedIndex / maxLogEntries, appliedCharacters / maxLogCharacters);
}

/**
 * Resets every member to an empty Raft log, once the log is full and all running members have
 * applied it. Their states are then identical, so nobody needs the old entries. A stopped member
 * catches up now rather than when it restarts. In-flight messages refer to the old log and are
 * dropped, which Raft tolerates.
 */
export function truncateLogs(cluster: Cluster<Member>, leader: Member): void {
  if (getLogFullness(leader) < 1) return;
  const running = cluster.running.map((id) => cluster.node(id));
  const isCaughtUp = (member: Member) =>
    member.leader === leader.id && member.appliedIndex === leader.lastIndex;
  if (!running.every(isCaughtUp)) return;
  const { entries } = leader.savedLog;
  for (const id of cluster.ids) cluster.node(id).truncateLog(entries);
  for (const { id } of cluster.network.flights) cluster.network.lose(id);
  cluster.took(running.map((member) => member.syncLogRole()));
}
