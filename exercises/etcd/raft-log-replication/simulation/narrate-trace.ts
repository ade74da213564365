import type { Message, Trace, TracedEvent } from 'course/kit';
import { t } from '#simulation';
import { describeLost, describeSent, formatNodes } from './describe-messages.ts';

/**
 * New trace events and their narration. `external` covers what was done to the cluster, and `lost`
 * and `sent` cover its messages.
 */
export interface TraceNarration {
  readonly events: readonly TracedEvent[];
  readonly external: readonly string[];
  readonly lost: readonly string[];
  readonly sent: readonly string[];
  /** The part of `sent` that says how nodes voted. */
  readonly votes: readonly string[];
  /** Left out of `lost` and `sent`, because they would bury everything else. */
  readonly heartbeats: readonly string[];
}

/**
 * Narrates a trace from event number `startIndex` on. The caller puts the nodes' state changes
 * between `lost` and `sent`.
 */
export function narrateTrace(startIndex: number, trace: Trace): TraceNarration {
  const events = trace.events.slice(startIndex);
  const news = events.filter((event) => !isHeartbeat(event));
  return {
    events,
    external: events.flatMap(describeExternalEvent),
    lost: describeLostMessages(news),
    sent: [...new Set(describeSentMessages(news))],
    votes: describeSentMessages(events.filter(isVote)),
    heartbeats: describeSentMessages(events.filter(isHeartbeat)),
  };
}

function isHeartbeat(event: TracedEvent): boolean {
  return 'message' in event && event.message.type.startsWith('MsgHeartbeat');
}

function isVote(event: TracedEvent): boolean {
  return event.what === 'sent' && event.message.type === 'MsgVoteResp';
}

function describeExternalEvent(event: TracedEvent): string[] {
  switch (event.what) {
    case 'started':
      return [t('raft::Node {id} starts.', { id: event.node })];
    case 'stopped':
      return [t('raft::Node {id} stops.', { id: event.node })];
    case 'proposed':
      return [t('"{data}" is proposed to node {id}.', { data: event.data, id: event.node })];
    case 'cut':
      return [t('The link between {nodes} is cut.', { nodes: formatNodes(event.link) })];
    case 'mended':
      return [t('The link between {nodes} works again.', { nodes: formatNodes(event.link) })];
    case 'parted':
      return [
        t('The network is partitioned: {groups}.', {
          groups: event.groups.map(formatNodes).join(' | '),
        }),
      ];
    case 'whole':
      return [t('raft::The network is healed.')];
    default:
      return [];
  }
}

/** Describes the lost messages, with one sentence per cause. */
function describeLostMessages(events: readonly TracedEvent[]): string[] {
  const messages = new Map<string, Message[]>();
  for (const event of events) {
    if (event.what === 'lost')
      messages.set(event.why, [...(messages.get(event.why) ?? []), event.message]);
  }
  return [...messages].map(([why, lost]) => describeLost(lost, why));
}

/** Describes the sent messages, with one sentence per broadcast. */
function describeSentMessages(events: readonly TracedEvent[]): string[] {
  const broadcasts: { message: Message; key: string; receivers: number[] }[] = [];
  for (const event of events) {
    if (event.what !== 'sent') continue;
    const { message } = event;
    const sentence = describeSent(message, []);
    if (sentence === null) continue;
    const key = `${event.tick} ${sentence}`;
    const last = broadcasts.at(-1);
    if (last?.key === key && !last.receivers.includes(message.to)) last.receivers.push(message.to);
    else broadcasts.push({ message, key, receivers: [message.to] });
  }
  return broadcasts.map(({ message, receivers }) => describeSent(message, receivers)!);
}
