import type { Entry } from 'course/kit';
import type { PeerView } from './peer.ts';

/** What became of the nodes from one moment to the next, in sentences. */
interface Changes {
  /** What leads to the messages that are sent. */
  readonly first: readonly string[];
  /** What followers learn of entries, told after their word that they have them. */
  readonly learned: readonly string[];
}

export function changes(before: readonly PeerView[], after: readonly PeerView[]): Changes {
  const pairs = after.flatMap((now, index) => {
    const was = before[index];
    return was?.running && now.running ? [{ was, now }] : [];
  });
  return {
    first: pairs.flatMap(({ was, now }) => [
      ...roleChange(was, now),
      ...logChange(was, now),
      ...(now.role === 'leader' ? commitChange(was, now) : []),
    ]),
    learned: pairs.flatMap(({ was, now }) => (now.role === 'leader' ? [] : commitChange(was, now))),
  };
}

function roleChange(was: PeerView, now: PeerView): string[] {
  const { id, role, term } = now;
  if (role === 'candidate' && (was.role !== 'candidate' || was.term !== term))
    return [
      was.role === 'candidate'
        ? `Node ${id} didn't win a majority in time, so it tries again in term ${term}.`
        : `Node ${id} hasn't heard from a leader in time, so it becomes a candidate in term ${term} and votes for itself.`,
    ];
  if (role === 'leader' && (was.role !== 'leader' || was.term !== term))
    return [`Node ${id} wins a majority of the votes and becomes the leader of term ${term}.`];
  if (was.role === 'leader' && role === 'follower')
    return [`Node ${id}, the leader of term ${was.term}, sees term ${term} and steps down.`];
  if (was.role === 'candidate' && role === 'follower')
    return [
      now.leader > 0
        ? `Node ${id} gives up, because node ${now.leader} is the leader of term ${term}.`
        : `Node ${id} gives up, because another node is already in term ${term}.`,
    ];
  if (now.leader !== was.leader && now.leader > 0)
    return [`Node ${id} follows node ${now.leader} in term ${term}.`];
  return [];
}

function logChange(was: PeerView, now: PeerView): string[] {
  const lost = was.log.filter((entry, index) => !isSameEntry(entry, now.log[index]));
  if (lost.length === 0) return [];
  const what = lost.map(
    ({ index, term, data }) => `entry ${index} (term ${term}${data === '' ? '' : `, "${data}"`})`,
  );
  return [
    `Node ${now.id} discards ${what.join(', ')}, because the leader's log differs there. ${lost.length === 1 ? 'It was' : 'They were'} never committed.`,
  ];
}

function commitChange(was: PeerView, now: PeerView): string[] {
  if (now.commit <= was.commit) return [];
  const entries = now.log.slice(was.commit, now.commit);
  const what = entries.map(({ index, data }) => `${index}${quoteData(data)}`).join(', ');
  const noun = entries.length === 1 ? 'entry' : 'entries';
  return [
    now.role === 'leader'
      ? `A majority has ${noun} ${what}, so node ${now.id} commits.`
      : `Node ${now.id} learns that ${noun} ${what} ${entries.length === 1 ? 'is' : 'are'} committed.`,
  ];
}

function quoteData(data: string): string {
  return data === '' ? '' : ` "${data}"`;
}

function isSameEntry(a: Entry, b: Entry | undefined): boolean {
  return a.index === b?.index && a.term === b.term && a.data === b.data;
}
