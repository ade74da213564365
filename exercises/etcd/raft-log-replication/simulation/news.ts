import { type Message, nameOf, type Trace, type TracedEvent } from 'course/kit';
import { listNames } from '#simulation';

/** What a trace tells since event number `told`: what came from outside and what is lost, then what is sent. */
export interface News {
  readonly events: readonly TracedEvent[];
  readonly before: readonly string[];
  readonly after: readonly string[];
}

/** Reads on in a trace. What nodes do because of it stands between `before` and `after`. */
export function newsSince(told: number, trace: Trace): News {
  const events = trace.events.slice(told);
  const sent = trace.sentences(told, isSaidAloud).map(dropTick);
  return {
    events,
    before: [...trace.sentences(told, isFromOutside).map(dropTick), ...lostSentences(events)],
    after: [...new Set(sent)],
  };
}

function isFromOutside({ what }: TracedEvent): boolean {
  return what !== 'arrived' && what !== 'sent' && what !== 'lost';
}

/** Who answers a heartbeat only says that it lives. */
function isSaidAloud(event: TracedEvent): boolean {
  return event.what === 'sent' && event.message.type !== 'MsgHeartbeatResp';
}

/** One sentence for each reason: what is lost in a tick is lost together. */
function lostSentences(events: readonly TracedEvent[]): string[] {
  const messages = new Map<string, Message[]>();
  for (const event of events)
    if (event.what === 'lost')
      messages.set(event.why, [...(messages.get(event.why) ?? []), event.message]);
  return [...messages].map(([why, lost]) => {
    const nodes = [...new Set(lost.map(({ to }) => to))].sort().map(String);
    const to = `${nodes.length === 1 ? 'node' : 'nodes'} ${listNames(nodes)}`;
    return lost.length === 1
      ? `${upperFirst(nameOf(lost[0]!))} to ${to} doesn't arrive: ${why}.`
      : `${lost.length} messages to ${to} don't arrive: ${nodes.length > 1 ? why.replace('the node is', 'the nodes are') : why}.`;
  });
}

/** The steps are the ticks. */
function dropTick(sentence: string): string {
  return upperFirst(sentence.replace(/^Tick \d+: /, ''));
}

function upperFirst(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}
