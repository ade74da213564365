import {
  ApiError,
  type Client,
  type Clock,
  type EventRecorder,
  formatTime,
  type KubernetesObject,
  keyOf,
  recorderArguments,
  type Stored,
  type Event as StoredEvent,
} from 'course/kit';
import { isWebhookPending } from '../apiserver/admission/external-calls.ts';
import { tokenOf } from '../apiserver/users.ts';
import { SpamFilter } from './spam-filter.ts';

type Type = 'Normal' | 'Warning';

/** So many events are remembered, the latest ones: one that happens again later than that becomes a new one. */
const mostKnown = 4096;
/** As long as the apiserver keeps an Event that does not happen again. */
const livesMs = 3_600_000;

/** What is remembered of an Event that was told. */
interface KnownEvent {
  readonly namespace: string;
  readonly name: string;
  readonly count: number;
  readonly at: number;
}

/**
 * Writes what a component tells people as Event objects. What happens again is counted in the Event that there is.
 * Upstream: client-go tools/record/events_cache.go, EventCorrelator, but for the grouping of similar messages.
 */
export class ClusterEvents implements EventRecorder {
  readonly #source: { readonly component: string; readonly host?: string };
  readonly #client: Client;
  readonly #clock: Clock;
  readonly #filter: SpamFilter;
  /** Those told last stand at the end. */
  readonly #known = new Map<string, KnownEvent>();
  #made = 0;

  constructor(who: string, client: Client, clock: Clock) {
    this.#source = sourceOf(who);
    this.#client = client;
    this.#clock = clock;
    this.#filter = new SpamFilter(clock);
  }

  event(object: KubernetesObject, type: Type, reason: string, message: string): void {
    recorderArguments.event(object, type, reason, message);
    if (isWebhookPending(message)) return;
    const about = `${object.kind} ${keyOf(object)} ${object.metadata?.uid}`;
    if (!this.#filter.accepts(about)) return;
    const key = [about, type, reason, message].join('\n');
    try {
      const known = this.#known.get(key);
      const event = known ? this.#count(known) : this.#create(object, { type, reason, message });
      this.#remember(key, event);
    } catch (error) {
      // Nothing depends on events. Whoever tells one goes on, whatever becomes of it.
      if (!(error instanceof ApiError)) throw error;
      this.#known.delete(key);
    }
  }

  #create(object: KubernetesObject, said: { type: Type; reason: string; message: string }) {
    const { name = '', namespace, uid, resourceVersion } = object.metadata ?? {};
    const { kind, apiVersion } = object;
    const now = this.#clock.now();
    const time = formatTime(now);
    this.#made += 1;
    return this.#client.create('events', {
      metadata: {
        name: `${name}.${now.toString(16)}${this.#made.toString(16).padStart(4, '0')}`,
        namespace: namespace ?? 'default',
      },
      involvedObject: { kind, apiVersion, name, namespace, uid, resourceVersion },
      ...said,
      count: 1,
      firstTimestamp: time,
      lastTimestamp: time,
      source: this.#source,
      reportingComponent: this.#source.component,
      reportingInstance: this.#source.host ?? '',
    });
  }

  #count({ namespace, name, count }: KnownEvent): Stored<StoredEvent> {
    const patch = { count: count + 1, lastTimestamp: formatTime(this.#clock.now()) };
    return this.#client.patch('events', namespace, name, { type: 'merge', patch });
  }

  #remember(key: string, { metadata, count = 1 }: Stored<StoredEvent>): void {
    const { namespace = '', name } = metadata;
    const now = this.#clock.now();
    this.#known.delete(key);
    this.#known.set(key, { namespace, name, count, at: now });
    for (const [oldest, { at }] of this.#known) {
      if (this.#known.size <= mostKnown && now - at < livesMs) break;
      this.#known.delete(oldest);
    }
  }
}

/** How people know a component: the kubelet of a node, and a scheduler with the name that Pods ask for. */
function sourceOf(who: string): { readonly component: string; readonly host?: string } {
  if (who.startsWith('node-')) return { component: 'kubelet', host: who };
  return { component: who === 'scheduler' ? 'default-scheduler' : tokenOf(who) };
}
