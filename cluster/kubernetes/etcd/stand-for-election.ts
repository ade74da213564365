import type { Cluster } from 'course/kit';
import type { Member } from './member.ts';

/** More than any election timeout. */
const mostTicks = 20;

/**
 * Lets a member ask for votes at once, as etcd does with MsgTimeoutNow, which a learner's election does not know. So its clock
 * runs ahead until it no longer waits for the leader.
 */
export function standForElection(cluster: Cluster<Member>, member: Member): void {
  const { term } = member;
  for (let tick = 0; tick < mostTicks && member.term === term; tick++)
    cluster.took([member.tick()]);
}
