import { bindMethods } from '../bind-methods.ts';
import { formatNodeList, nameOf, sentenceOf } from './describe-message.ts';
import type { Message } from './message.ts';

/** An event in a cluster. */
export type ClusterEvent =
  | { readonly what: 'sent' | 'arrived' | 'doubled'; readonly message: Message }
  | { readonly what: 'lost'; readonly message: Message; readonly why: string }
  | { readonly what: 'started' | 'stopped'; readonly node: number }
  | { readonly what: 'proposed'; readonly node: number; readonly data: string }
  | { readonly what: 'cut' | 'mended'; readonly link: readonly [number, number] }
  | { readonly what: 'parted'; readonly groups: readonly (readonly number[])[] }
  | { readonly what: 'whole' };

/** A cluster event and the tick on which it happened. */
export type TracedEvent = ClusterEvent & { readonly tick: number };

/** An ordered record of a cluster's events, used for failure messages, simulations and replays. */
export class Trace {
  /** The current tick. */
  tick = 0;
  readonly #events: TracedEvent[] = [];

  constructor() {
    bindMethods(this, Trace);
  }

  get events(): readonly TracedEvent[] {
    return this.#events;
  }

  note(event: ClusterEvent): void {
    this.#events.push({ ...event, tick: this.tick });
  }

  /** Describes the `wanted` events from index `first` onward. A message sent to several nodes becomes one sentence. */
  sentences(first = 0, wanted: (event: TracedEvent) => boolean = () => true): string[] {
    const events = this.#events.slice(first).filter(wanted);
    const lines: string[] = [];
    for (let i = 0; i < events.length;) {
      const count = countBroadcast(events, i);
      lines.push(formatLine(events[i]!, events.slice(i, i + count)));
      i += count;
    }
    return lines;
  }
}

/** A trace that records nothing, for clusters that run for days. */
export class BlankTrace extends Trace {
  constructor() {
    super();
    bindMethods(this, BlankTrace);
  }

  override note(): void {}
}

/** Counts the consecutive events from index `i` in which one node sends the same message to different nodes. */
function countBroadcast(events: readonly TracedEvent[], i: number): number {
  const event = events[i]!;
  if (event.what !== 'sent') return 1;
  const description = sentenceOf(event.message, []);
  const receivers = new Set([event.message.to]);
  const isSameBroadcast = (next: TracedEvent) =>
    next.what === 'sent' &&
    next.tick === event.tick &&
    sentenceOf(next.message, []) === description &&
    receivers.size < receivers.add(next.message.to).size;
  const end = events.findIndex((next, at) => at > i && !isSameBroadcast(next));
  return (end < 0 ? events.length : end) - i;
}

function formatLine(event: TracedEvent, group: readonly TracedEvent[]): string {
  return `Tick ${event.tick}: ${describeEvent(event, group)}.`;
}

function describeEvent(event: ClusterEvent, group: readonly ClusterEvent[]): string {
  switch (event.what) {
    case 'sent':
      return sentenceOf(
        event.message,
        group.map((each) => (each as { message: Message }).message.to),
      );
    case 'arrived':
      return `${nameOf(event.message)} reaches node ${event.message.to}`;
    case 'doubled':
      return `${nameOf(event.message)} will reach node ${event.message.to} twice`;
    case 'lost':
      return `${nameOf(event.message)} does not reach node ${event.message.to}: ${event.why}`;
    case 'started':
      return `node ${event.node} starts`;
    case 'stopped':
      return `node ${event.node} stops`;
    case 'proposed':
      return `"${event.data}" is proposed to node ${event.node}`;
    case 'cut':
      return `the link between ${formatNodeList(event.link)} is cut`;
    case 'mended':
      return `the link between ${formatNodeList(event.link)} works again`;
    case 'parted':
      return `the network is partitioned: ${event.groups.map(formatNodeList).join(' | ')}`;
    case 'whole':
      return 'the network is healed';
  }
}
