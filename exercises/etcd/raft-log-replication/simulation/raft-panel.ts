import type { Cluster, Entry, Message } from 'course/kit';
import { plural, type RaftMember, type RaftMessage, type RaftPanel, t } from '#simulation';
import type { ElectionTimers } from './election-timers.ts';
import { type Peer, type PeerView, timing } from './peer.ts';

const entriesShown = 10;

/** Describes the nodes, the ends of their logs, and the messages in flight. */
export function buildRaftPanel(
  { network, trace }: Cluster<Peer>,
  views: readonly PeerView[],
  timers: ElectionTimers,
): RaftPanel {
  const lastIndex = Math.max(...views.map(({ log }) => log.length));
  const firstIndex = Math.max(1, lastIndex - entriesShown + 1);
  const link = (from: number, to: number) => ({ from, to, isCut: network.isCut(from, to) });
  return {
    kind: 'raft',
    members: views.map((view) => toMember(view, timers, firstIndex)),
    links: views.flatMap((from, i) => views.slice(i + 1).map((to) => link(from.id, to.id))),
    messages: network.flights.map(({ id, message, sentAt, arrivesAt }) => ({
      id,
      ...link(message.from, message.to),
      type: classifyMessage(message),
      label: t('raft::{message} t{term}', {
        message: abbreviateMessage(message),
        term: message.term,
      }),
      progress: (trace.tick - sentAt) / Math.max(1, arrivesAt - sentAt),
    })),
    indexes: Array.from({ length: lastIndex - firstIndex + 1 }, (_, i) => firstIndex + i),
    electionTimeout: { from: timing.electionTick, to: 2 * timing.electionTick - 1 },
  };
}

/** An entry is shown as its term and value (`2c`), or as `2·` if it's a new leader's empty entry. */
function toMember(view: PeerView, timers: ElectionTimers, firstIndex: number): RaftMember {
  const { id, running, role, term, vote, commit, log } = view;
  return {
    id,
    role: running ? role : 'stopped',
    term,
    vote,
    elapsed: running && role !== 'leader' ? timers.elapsed(id) : null,
    commit,
    log: log
      .filter(({ index }) => index >= firstIndex)
      .map((entry) => ({
        index: entry.index,
        text: `${entry.term}${entry.data || '·'}`.slice(0, 3),
      })),
  };
}

function classifyMessage(message: Message): RaftMessage['type'] {
  if (message.type === 'MsgVote') return 'vote';
  if (message.type === 'MsgApp') return 'append';
  if (message.type === 'MsgHeartbeat') return 'heartbeat';
  return 'reject' in message && message.reject ? 'reject' : 'accept';
}

function abbreviateMessage(message: Message): string {
  switch (message.type) {
    case 'MsgVote':
      return t('vote for me?');
    case 'MsgVoteResp':
      return message.reject ? t('vote::no') : t('yes, my vote');
    case 'MsgHeartbeat':
      return t('raft::heartbeat');
    case 'MsgHeartbeatResp':
      return t("raft::I'm here");
    case 'MsgApp':
      return formatEntries(message.entries);
    case 'MsgAppResp':
      return message.reject
        ? t("raft::no: doesn't match")
        : t('I have up to {index}', { index: message.index });
  }
}

function formatEntries(list: readonly Entry[]): string {
  const [first] = list;
  const last = list.at(-1);
  if (!first || !last) return t('raft::nothing new');
  const entries = first === last ? first.index : `${first.index}-${last.index}`;
  return plural('raft::entry {entries}', 'raft::entries {entries}', list.length, { entries });
}
