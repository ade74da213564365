import type { Message } from 'course/kit';

/** Returns the distinct kinds among the messages, such as `MsgVote of term 2`. */
export function getMessageKinds(messages: readonly Message[]): string[] {
  return [...new Set(messages.map(({ type, term }) => `${type} of term ${term}`))];
}

export function getVoteRequests(sent: readonly (readonly Message[])[]): Message[] {
  return sent.flat().filter(({ type }) => type === 'MsgVote');
}

/** Returns the 1-based ticks at which a node sent anything. `sent` has one entry per tick. */
export function getSendingTicks(sent: readonly (readonly Message[])[]): number[] {
  return sent.flatMap((messages, i) => (messages.length > 0 ? [i + 1] : []));
}

/** Returns the gaps between consecutive ticks, starting with the gap before the first. */
export function getIntervals(ticks: readonly number[]): number[] {
  return ticks.map((tick, i) => tick - (ticks[i - 1] ?? 0));
}

/** Sorts messages by recipient, because a node may send them in any order. */
export function sortByRecipient(messages: readonly Message[]): Message[] {
  return messages.toSorted((a, b) => a.to - b.to);
}
