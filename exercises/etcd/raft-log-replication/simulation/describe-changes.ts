import type { Entry } from 'course/kit';
import type { PeerView } from './peer.ts';

/** Sentences that describe how the nodes changed between two snapshots. */
interface ChangeNarration {
  /** Changes that cause the messages being sent, narrated before those messages. */
  readonly beforeMessages: readonly string[];
  /** Commits that followers learn about, narrated after their acknowledgments. */
  readonly afterMessages: readonly string[];
}

/** Describes how the nodes' roles, logs and commit indexes changed between two snapshots. */
export function describeChanges(
  before: readonly PeerView[],
  after: readonly PeerView[],
): ChangeNarration {
  const pairs = after.flatMap((current, index) => {
    const previous = before[index];
    return previous?.running && current.running ? [{ previous, current }] : [];
  });
  return {
    beforeMessages: pairs.flatMap(({ previous, current }) => [
      ...describeRoleChange(previous, current),
      ...describeLogChange(previous, current),
      ...(current.role === 'leader' ? describeCommit(previous, current) : []),
    ]),
    afterMessages: pairs.flatMap(({ previous, current }) =>
      current.role === 'leader' ? [] : describeCommit(previous, current),
    ),
  };
}

function describeRoleChange(previous: PeerView, current: PeerView): string[] {
  const { id, role, term } = current;
  if (role === 'candidate' && (previous.role !== 'candidate' || previous.term !== term))
    return [
      previous.role === 'candidate'
        ? `Node ${id} didn't win a majority in time, so it tries again in term ${term}.`
        : `Node ${id} hasn't heard from a leader in time, so it becomes a candidate in term ${term} and votes for itself.`,
    ];
  if (role === 'leader' && (previous.role !== 'leader' || previous.term !== term))
    return [`Node ${id} wins a majority of the votes and becomes the leader of term ${term}.`];
  if (previous.role === 'leader' && role === 'follower')
    return [`Node ${id}, the leader of term ${previous.term}, sees term ${term} and steps down.`];
  if (previous.role === 'candidate' && role === 'follower')
    return [
      current.leader > 0
        ? `Node ${id} gives up, because node ${current.leader} is the leader of term ${term}.`
        : `Node ${id} gives up, because another node is already in term ${term}.`,
    ];
  if (current.leader !== previous.leader && current.leader > 0)
    return [`Node ${id} follows node ${current.leader} in term ${term}.`];
  return [];
}

function describeLogChange(previous: PeerView, current: PeerView): string[] {
  const discarded = previous.log.filter((entry, index) => !isSameEntry(entry, current.log[index]));
  if (discarded.length === 0) return [];
  const labels = discarded.map(
    ({ index, term, data }) => `entry ${index} (term ${term}${data === '' ? '' : `, "${data}"`})`,
  );
  return [
    `Node ${current.id} discards ${labels.join(', ')}, because the leader's log differs there. ${discarded.length === 1 ? 'It was' : 'They were'} never committed.`,
  ];
}

function describeCommit(previous: PeerView, current: PeerView): string[] {
  if (current.commit <= previous.commit) return [];
  const entries = current.log.slice(previous.commit, current.commit);
  const labels = entries.map(({ index, data }) => `${index}${quoteData(data)}`).join(', ');
  const noun = entries.length === 1 ? 'entry' : 'entries';
  return [
    current.role === 'leader'
      ? `A majority has ${noun} ${labels}, so node ${current.id} commits.`
      : `Node ${current.id} learns that ${noun} ${labels} ${entries.length === 1 ? 'is' : 'are'} committed.`,
  ];
}

function quoteData(data: string): string {
  return data === '' ? '' : ` "${data}"`;
}

function isSameEntry(a: Entry, b: Entry | undefined): boolean {
  return a.index === b?.index && a.term === b.term && a.data === b.data;
}
