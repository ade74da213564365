import type { Cluster } from 'course/kit';
import type { Member } from './member.ts';

/** Longer than any election timeout. */
const maxTicks = 20;

/**
 * Makes a member start an election immediately. etcd uses MsgTimeoutNow for this, but a learner's
 * election doesn't support it, so the member's clock is advanced until it times out.
 */
export function forceElection(cluster: Cluster<Member>, member: Member): void {
  const { term } = member;
  for (let tick = 0; tick < maxTicks && member.term === term; tick++) cluster.took([member.tick()]);
}
