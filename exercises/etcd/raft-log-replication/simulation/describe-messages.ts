// The kit describes messages too, but only in English, for test failures.
import type { Entry, Message } from 'course/kit';
import { joinItems, joinWithAnd, msg, plural, t } from '#simulation';

type MessageOf<Type> = Extract<Message, { type: Type }>;

const messageNames: Readonly<Record<Message['type'], string>> = {
  MsgVote: msg('raft::vote request'),
  MsgVoteResp: msg('raft::vote response'),
  MsgApp: msg('raft::append request'),
  MsgAppResp: msg('raft::append response'),
  MsgHeartbeat: msg('raft::heartbeat'),
  MsgHeartbeatResp: msg('raft::heartbeat response'),
};

/** Formats ids as `node 2` or `nodes 2 and 3`. */
export function formatNodes(ids: readonly number[]): string {
  return plural('raft::node {ids}', 'raft::nodes {ids}', ids.length, {
    ids: joinWithAnd(ids.map(String)),
  });
}

/**
 * Describes a message that is sent to all of `receivers`. A heartbeat response gets no sentence,
 * because it only says that the node is alive.
 */
export function describeSent(message: Message, receivers: readonly number[]): string | null {
  const values = { from: message.from, term: message.term, nodes: formatNodes(receivers) };
  switch (message.type) {
    case 'MsgVote':
      return describeVoteRequest(message, receivers);
    case 'MsgVoteResp':
      return message.reject
        ? t('Node {from} denies {nodes} its vote; its term is {term}.', values)
        : t('Node {from} votes for {nodes} in term {term}.', values);
    case 'MsgHeartbeat':
      return message.commit > 0
        ? t(
            'Node {from} sends {nodes} its heartbeat as leader of term {term}; committed up to {commit}.',
            { ...values, commit: message.commit },
          )
        : t('Node {from} sends {nodes} its heartbeat as leader of term {term}.', values);
    case 'MsgHeartbeatResp':
      return null;
    case 'MsgApp':
      return describeAppend(message, values.nodes);
    case 'MsgAppResp':
      return describeAppendResponse(message, values.nodes);
  }
}

function describeVoteRequest(
  { from, term, index, logTerm }: MessageOf<'MsgVote'>,
  receivers: readonly number[],
): string {
  const values = { from, term, index, logTerm, nodes: formatNodes(receivers) };
  return index === 0
    ? plural(
        'Node {from} asks {nodes} for its vote in term {term}; its own log is empty.',
        'Node {from} asks {nodes} for their votes in term {term}; its own log is empty.',
        receivers.length,
        values,
      )
    : plural(
        'Node {from} asks {nodes} for its vote in term {term}; its own log ends with entry {index} of term {logTerm}.',
        'Node {from} asks {nodes} for their votes in term {term}; its own log ends with entry {index} of term {logTerm}.',
        receivers.length,
        values,
      );
}

function describeAppend(message: MessageOf<'MsgApp'>, nodes: string): string {
  const { from, term, index, logTerm, commit } = message;
  const position =
    index === 0
      ? t('after the empty log')
      : t('after entry {index} of term {logTerm}', { index, logTerm });
  const values = { from, term, nodes, position, commit, entries: formatEntries(message.entries) };
  return commit > 0
    ? t(
        'Node {from}, leader of term {term}, sends {nodes} {entries} {position}; committed up to {commit}.',
        values,
      )
    : t('Node {from}, leader of term {term}, sends {nodes} {entries} {position}.', values);
}

function formatEntries(entries: readonly Entry[]): string {
  if (entries.length === 0) return t('raft::nothing new');
  const labels = entries.map(({ index, term, data }) =>
    t('{index} (term {term}, "{data}")', { index, term, data }),
  );
  return plural('raft::entry {entries}', 'raft::entries {entries}', entries.length, {
    entries: joinItems(labels),
  });
}

function describeAppendResponse(message: MessageOf<'MsgAppResp'>, nodes: string): string {
  const { from, term, index } = message;
  if (!message.reject)
    return t('Node {from} matches {nodes} up to entry {index}.', { from, nodes, index });
  const values = { from, term, nodes };
  return message.rejectHint
    ? t('Node {from} rejects the entries from {nodes}; its term is {term}; try entry {hint}.', {
        ...values,
        hint: message.rejectHint,
      })
    : t('Node {from} rejects the entries from {nodes}; its term is {term}.', values);
}

/** Describes messages that were all lost for the same reason, which is `why` in the trace. */
export function describeLost(messages: readonly Message[], why: string): string {
  const { type, from, term } = messages[0]!;
  const receivers = [...new Set(messages.map(({ to }) => to))].sort();
  const reason = describeLossReason(why, receivers.length);
  const values = { from, term, nodes: formatNodes(receivers), reason, count: messages.length };
  return messages.length === 1
    ? t("The {name} from node {from} in term {term} to {nodes} doesn't arrive: {reason}.", {
        ...values,
        name: t(messageNames[type]),
      })
    : t("{count} messages to {nodes} don't arrive: {reason}.", values);
}

function describeLossReason(why: string, receivers: number): string {
  if (why === 'the node is down')
    return plural('raft::the node is down', 'raft::the nodes are down', receivers);
  if (why === 'the link is cut') return t('raft::the link is cut');
  if (why === 'it was dropped') return t('raft::it was dropped');
  return t('too many messages are already in flight');
}
