// One-sentence notes that tell the learner what to watch for after an action on a machine.

import { t } from '../../../../../text/messages.ts';
import type { MemberView } from '../../../ports.ts';

export function nodeDisconnectedNote(node: string): string {
  return t(
    'Watch {node}: after 50 seconds without heartbeats it becomes NotReady, and 5 minutes later its Pods are replaced on other nodes.',
    { node },
  );
}

export function nodeReconnectedNote(node: string): string {
  return t(
    'Watch {node}: its kubelet is sending heartbeats again, so it will be Ready in a few seconds.',
    { node },
  );
}

export function memberStartedNote(member: number): string {
  return t('Watch the revision of etcd {member} catch up with the leader.', { member });
}

/** Warns if stopping this member leaves etcd without the majority that it needs to write. */
export function memberStoppedNote(
  { id, leads }: MemberView,
  members: readonly MemberView[],
): string {
  const remaining = members.filter((each) => each.runs && each.id !== id).length;
  if (2 * remaining <= members.length)
    return t(
      'Your next `kubectl create` will fail, because etcd needs a majority of its members to write.',
    );
  return leads
    ? t('Watch the other members elect a new leader in a new term. Requests wait until they do.')
    : t('Watch the other members: they still form a majority, so their revision keeps growing.');
}
