import type { Cluster } from 'course/kit';
import type { Member } from './member.ts';

/** The most entries that a log keeps. The real etcd takes 100,000, but a learner's log is quicker with fewer. */
const mostEntries = 1000;
/** The most characters in them. */
const mostCharacters = 8 * 2 ** 20;

/** How full the log of a member is: 1 if it is time to begin another. */
export function fullnessOf({ appliedIndex, appliedCharacters }: Member): number {
  return Math.max(appliedIndex / mostEntries, appliedCharacters / mostCharacters);
}

/**
 * Lets all members begin an empty log when the old log is long and all of them have carried it out. They then have the same
 * state, so no member needs the old entries again. A member that has crashed gets the leader's state now, not when it starts
 * again. Messages under way speak of the old log, so they are lost. Raft can bear that.
 */
export function cutLogs(cluster: Cluster<Member>, leader: Member): void {
  if (fullnessOf(leader) < 1) return;
  const running = cluster.running.map((id) => cluster.node(id));
  const isDone = (member: Member) =>
    member.leader === leader.id && member.appliedIndex === leader.lastIndex;
  if (!running.every(isDone)) return;
  const { entries } = leader.savedLog;
  for (const id of cluster.ids) cluster.node(id).cutLog(entries);
  for (const { id } of cluster.network.flights) cluster.network.lose(id);
  cluster.took(running.map((member) => member.tellLog()));
}
