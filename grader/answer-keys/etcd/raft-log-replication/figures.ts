import type { Message, ReplicationHalf } from 'course/kit';

/**
 * Figure 7 of the extended Raft paper: the entry terms in the log of a leader that has just won
 * term 8, and in six possible follower logs.
 */
export const figure7 = {
  leader: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6],
  followers: [
    { name: '(a), which is missing one entry', terms: [1, 1, 1, 4, 4, 5, 5, 6, 6] },
    { name: '(b), which is missing many entries', terms: [1, 1, 1, 4] },
    { name: '(c), which has one extra entry', terms: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6] },
    {
      name: '(d), which has two extra entries from a later term',
      terms: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7],
    },
    { name: '(e), which has both wrong and missing entries', terms: [1, 1, 1, 4, 4, 4, 4] },
    {
      name: '(f), which led twice and committed nothing',
      terms: [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3],
    },
  ],
};

type Steppable = Pick<ReplicationHalf, 'step'>;

/**
 * Relays messages between the leader (node 1) and a follower (node 2) until neither sends any more.
 * Returns all the delivered messages.
 */
export function exchangeMessages(
  initialMessages: Message[],
  leader: Steppable,
  follower: Steppable,
): Message[] {
  const delivered: Message[] = [];
  let pending = initialMessages;
  while (pending.length > 0 && delivered.length < 50) {
    const batch = pending.filter(({ to }) => to === 1 || to === 2);
    delivered.push(...batch);
    pending = batch.flatMap((message) => (message.to === 1 ? leader : follower).step(message));
  }
  return delivered;
}

export function countRejections(messages: Message[]): number {
  return messages.filter((message) => message.type === 'MsgAppResp' && message.reject).length;
}
