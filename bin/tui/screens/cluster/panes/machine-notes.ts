import type { MemberView } from '../../../ports.ts';

// What to watch for after something was done to a machine, one sentence each.

export function cutNote(node: string): string {
  return `Watch ${node}: after 50 seconds without heartbeats it becomes NotReady, and 5 minutes later its Pods are replaced on other nodes.`;
}

export function joinNote(node: string): string {
  return `Watch ${node}: its kubelet is sending heartbeats again, so it will be Ready in a few seconds.`;
}

export function startNote(member: number): string {
  return `Watch the revision of etcd ${member} catch up with the leader.`;
}

/** Without a majority nothing can be written. */
export function stopNote({ id, leads }: MemberView, members: readonly MemberView[]): string {
  const left = members.filter((each) => each.runs && each.id !== id).length;
  if (2 * left <= members.length)
    return 'Your next `kubectl create` will fail, because etcd needs a majority of its members to write.';
  return leads
    ? 'Watch the other members elect a new leader in a new term. Requests wait until they do.'
    : 'Watch the other members: they still form a majority, so their revision keeps growing.';
}
