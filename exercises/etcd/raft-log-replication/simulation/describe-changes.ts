import type { Entry } from 'course/kit';
import { joinItems, plural, t } from '#simulation';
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
    beforeMessages: [
      ...after.flatMap((current, index) => describeLostVote(before[index]!, current)),
      ...pairs.flatMap(({ previous, current }) => [
        ...describeRoleChange(previous, current),
        ...describeLogChange(previous, current, before),
        ...(current.role === 'leader' ? describeCommit(previous, current) : []),
      ]),
    ],
    afterMessages: pairs.flatMap(({ previous, current }) =>
      current.role === 'leader' ? [] : describeCommit(previous, current),
    ),
  };
}

function describeLostVote(previous: PeerView, { id, term, vote }: PeerView): string[] {
  const isLost = previous.vote > 0 && vote === 0 && term === previous.term;
  return isLost ? [t('Node {id} has forgotten its vote in term {term}.', { id, term })] : [];
}

function describeRoleChange(previous: PeerView, current: PeerView): string[] {
  const { id, role, term, leader } = current;
  const values = { id, term, leader, previous: previous.term };
  if (role === 'candidate' && (previous.role !== 'candidate' || previous.term !== term))
    return [
      previous.role === 'candidate'
        ? t("Node {id} didn't win a majority in time, so it tries again in term {term}.", values)
        : t(
            "Node {id} hasn't heard from a leader in time, so it becomes a candidate in term {term} and votes for itself.",
            values,
          ),
    ];
  if (role === 'leader' && (previous.role !== 'leader' || previous.term !== term))
    return [
      t('Node {id} wins a majority of the votes and becomes the leader of term {term}.', values),
    ];
  if (previous.role === 'leader' && role === 'follower')
    return [
      t('Node {id}, the leader of term {previous}, sees term {term} and steps down.', values),
    ];
  if (previous.role === 'candidate' && role === 'follower')
    return [
      leader > 0
        ? t('Node {id} gives up, because node {leader} is the leader of term {term}.', values)
        : t('Node {id} gives up, because another node is already in term {term}.', values),
    ];
  if (leader !== previous.leader && leader > 0)
    return [t('Node {id} follows node {leader} in term {term}.', values)];
  return [];
}

function describeLogChange(
  previous: PeerView,
  current: PeerView,
  all: readonly PeerView[],
): string[] {
  const discarded = previous.log.filter((entry, index) => !isSameEntry(entry, current.log[index]));
  if (discarded.length === 0) return [];
  const labels = discarded.map(({ index, term, data }) =>
    data === ''
      ? t('entry {index} (term {term})', { index, term })
      : t('entry {index} (term {term}, "{data}")', { index, term, data }),
  );
  const values = { id: current.id, entries: joinItems(labels) };
  if (discarded.some((entry) => isCommitted(entry, all)))
    return [t('Node {id} discards {entries}, so committed data is lost.', values)];
  return [
    plural(
      "Node {id} discards {entries}, because the leader's log differs there. It was never committed.",
      "Node {id} discards {entries}, because the leader's log differs there. They were never committed.",
      discarded.length,
      values,
    ),
  ];
}

function describeCommit(previous: PeerView, current: PeerView): string[] {
  if (current.commit <= previous.commit) return [];
  const entries = current.log.slice(previous.commit, current.commit);
  const labels = entries.map(({ index, data }) =>
    data === '' ? `${index}` : `${index} "${data}"`,
  );
  const values = { id: current.id, entries: joinItems(labels) };
  return [
    current.role === 'leader'
      ? plural(
          'A majority has entry {entries}, so node {id} commits.',
          'A majority has entries {entries}, so node {id} commits.',
          entries.length,
          values,
        )
      : plural(
          'Node {id} learns that entry {entries} is committed.',
          'Node {id} learns that entries {entries} are committed.',
          entries.length,
          values,
        ),
  ];
}

function isCommitted(entry: Entry, views: readonly PeerView[]): boolean {
  return views.some(
    ({ commit, log }) => entry.index <= commit && isSameEntry(entry, log[entry.index - 1]),
  );
}

function isSameEntry(a: Entry, b: Entry | undefined): boolean {
  return a.index === b?.index && a.term === b.term && a.data === b.data;
}
