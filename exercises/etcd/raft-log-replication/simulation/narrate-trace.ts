import { type Message, nameOf, type Trace, type TracedEvent } from 'course/kit';
import { formatList } from '#simulation';

/**
 * New trace events and their narration. `before` covers external events and lost messages, and
 * `after` covers sent messages.
 */
export interface TraceNarration {
  readonly events: readonly TracedEvent[];
  readonly before: readonly string[];
  readonly after: readonly string[];
}

/**
 * Narrates a trace from event number `startIndex` on. The caller puts the nodes' state changes
 * between `before` and `after`.
 */
export function narrateTrace(startIndex: number, trace: Trace): TraceNarration {
  const events = trace.events.slice(startIndex);
  const sent = trace.sentences(startIndex, isNotableSend).map(stripTickPrefix);
  return {
    events,
    before: [
      ...trace.sentences(startIndex, isExternalEvent).map(stripTickPrefix),
      ...describeLostMessages(events),
    ],
    after: [...new Set(sent)],
  };
}

function isExternalEvent({ what }: TracedEvent): boolean {
  return what !== 'arrived' && what !== 'sent' && what !== 'lost';
}

/** Heartbeat responses are left out, because they only say that the node is alive. */
function isNotableSend(event: TracedEvent): boolean {
  return event.what === 'sent' && event.message.type !== 'MsgHeartbeatResp';
}

/** Describes the lost messages, with one sentence per cause. */
function describeLostMessages(events: readonly TracedEvent[]): string[] {
  const messages = new Map<string, Message[]>();
  for (const event of events)
    if (event.what === 'lost')
      messages.set(event.why, [...(messages.get(event.why) ?? []), event.message]);
  return [...messages].map(([why, lost]) => {
    const nodes = [...new Set(lost.map(({ to }) => to))].sort().map(String);
    const to = `${nodes.length === 1 ? 'node' : 'nodes'} ${formatList(nodes)}`;
    return lost.length === 1
      ? `${capitalize(nameOf(lost[0]!))} to ${to} doesn't arrive: ${why}.`
      : `${lost.length} messages to ${to} don't arrive: ${nodes.length > 1 ? why.replace('the node is', 'the nodes are') : why}.`;
  });
}

/** Removes the "Tick N:" prefix, which is redundant because each step is one tick. */
function stripTickPrefix(sentence: string): string {
  return capitalize(sentence.replace(/^Tick \d+: /, ''));
}

function capitalize(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}
