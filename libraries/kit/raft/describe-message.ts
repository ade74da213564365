import type { Entry, Message } from './message.ts';

/** Describes a message as a sentence, with no period. `to` lists all its recipients. */
export function sentenceOf(message: Message, to: readonly number[] = [message.to]): string {
  const { from, term } = message;
  const recipients = formatNodeList(to);
  switch (message.type) {
    case 'MsgVote':
      return `node ${from} asks ${recipients} for ${to.length > 1 ? 'their votes' : 'its vote'} in term ${term}; its own log ${describeLogEnd(message)}`;
    case 'MsgVoteResp':
      return message.reject
        ? `node ${from} denies ${recipients} its vote; its term is ${term}`
        : `node ${from} votes for ${recipients} in term ${term}`;
    case 'MsgHeartbeat':
      return `node ${from} sends ${recipients} its heartbeat as leader of term ${term}${commitSuffix(message)}`;
    case 'MsgHeartbeatResp':
      return `node ${from} acknowledges a heartbeat from ${recipients}`;
    case 'MsgApp':
      return `node ${from}, leader of term ${term}, sends ${recipients} ${describeEntries(message.entries)} after ${describeEntry(message)}${commitSuffix(message)}`;
    case 'MsgAppResp':
      return message.reject
        ? `node ${from} rejects the entries from ${recipients}; its term is ${term}${hintSuffix(message.rejectHint)}`
        : `node ${from} matches ${recipients} up to entry ${message.index}`;
  }
}

/** Names a message: `the vote request from node 1 in term 2`. */
export function nameOf(message: Message): string {
  return `the ${messageNames[message.type]} from node ${message.from} in term ${message.term}`;
}

/** Formats node IDs as `node 2`, `nodes 2 and 3` or `nodes 2, 3 and 4`. */
export function formatNodeList(ids: readonly number[]): string {
  if (ids.length < 2) return `node ${ids[0] ?? 'nobody'}`;
  return `nodes ${ids.slice(0, -1).join(', ')} and ${ids.at(-1)}`;
}

const messageNames: Record<Message['type'], string> = {
  MsgVote: 'vote request',
  MsgVoteResp: 'vote response',
  MsgApp: 'append request',
  MsgAppResp: 'append response',
  MsgHeartbeat: 'heartbeat',
  MsgHeartbeatResp: 'heartbeat response',
};

function describeLogEnd({ index, logTerm }: { index: number; logTerm: number }): string {
  return index === 0 ? 'is empty' : `ends with entry ${index} of term ${logTerm}`;
}

function describeEntry({ index, logTerm }: { index: number; logTerm: number }): string {
  return index === 0 ? 'the empty log' : `entry ${index} of term ${logTerm}`;
}

function describeEntries(entries: readonly Entry[]): string {
  if (entries.length === 0) return 'nothing new';
  const descriptions = entries.map(({ index, term, data }) => `${index} (term ${term}, "${data}")`);
  return `${entries.length === 1 ? 'entry' : 'entries'} ${descriptions.join(', ')}`;
}

function commitSuffix({ commit }: { commit: number }): string {
  return commit > 0 ? `; committed up to ${commit}` : '';
}

function hintSuffix(rejectHint: number | undefined): string {
  return rejectHint ? `; try entry ${rejectHint}` : '';
}
