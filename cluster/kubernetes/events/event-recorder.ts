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

type EventType = 'Normal' | 'Warning';

/**
 * Only this many recent events are cached. One that recurs after it was evicted becomes a new
 * Event.
 */
const maxCachedEvents = 4096;
/** How long the apiserver keeps an Event that doesn't recur. */
const eventTtlMs = 3_600_000;

/**
 * The reasons of the Events that explain a learner's scheduler. Each has its own allowance in the
 * spam filter, so that it never displaces an Event that a real cluster would record.
 */
export const explanationReasons = { placed: 'NodeScores', unplaced: 'NodeResources' } as const;

/** The cached details of a recorded Event. */
interface CachedEvent {
  readonly namespace: string;
  readonly name: string;
  readonly count: number;
  readonly at: number;
}

/**
 * Records a component's events as Event objects. A repeated event increments the count of the
 * existing object.
 * Upstream: client-go tools/record/events_cache.go, EventCorrelator, without the aggregation of
 * similar messages.
 */
export class ClusterEventRecorder implements EventRecorder {
  readonly #source: { readonly component: string; readonly host?: string };
  readonly #client: Client;
  readonly #clock: Clock;
  readonly #filter: SpamFilter;
  /** Ordered from least to most recently recorded. */
  readonly #cache = new Map<string, CachedEvent>();
  #createdCount = 0;

  constructor(componentName: string, client: Client, clock: Clock) {
    this.#source = getEventSource(componentName);
    this.#client = client;
    this.#clock = clock;
    this.#filter = new SpamFilter(clock);
  }

  event(object: KubernetesObject, type: EventType, reason: string, message: string): void {
    recorderArguments.event(object, type, reason, message);
    if (isWebhookPending(message)) return;
    const objectId = `${object.kind} ${keyOf(object)} ${object.metadata?.uid}`;
    const isExplanation = Object.values<string>(explanationReasons).includes(reason);
    if (!this.#filter.accepts(isExplanation ? `${objectId} ${reason}` : objectId)) return;
    const key = [objectId, type, reason, message].join('\n');
    try {
      const cached = this.#cache.get(key);
      const event = cached
        ? this.#incrementCount(cached)
        : this.#create(object, { type, reason, message });
      this.#addToCache(key, event);
    } catch (error) {
      // Events are best effort, so an API error must not affect the caller.
      if (!(error instanceof ApiError)) throw error;
      this.#cache.delete(key);
    }
  }

  #create(object: KubernetesObject, fields: { type: EventType; reason: string; message: string }) {
    const { name = '', namespace, uid, resourceVersion } = object.metadata ?? {};
    const { kind, apiVersion } = object;
    const now = this.#clock.now();
    const time = formatTime(now);
    this.#createdCount += 1;
    return this.#client.create('events', {
      metadata: {
        name: `${name}.${now.toString(16)}${this.#createdCount.toString(16).padStart(4, '0')}`,
        namespace: namespace ?? 'default',
      },
      involvedObject: { kind, apiVersion, name, namespace, uid, resourceVersion },
      ...fields,
      count: 1,
      firstTimestamp: time,
      lastTimestamp: time,
      source: this.#source,
      reportingComponent: this.#source.component,
      reportingInstance: this.#source.host ?? '',
    });
  }

  #incrementCount({ namespace, name, count }: CachedEvent): Stored<StoredEvent> {
    const patch = { count: count + 1, lastTimestamp: formatTime(this.#clock.now()) };
    return this.#client.patch('events', namespace, name, { type: 'merge', patch });
  }

  #addToCache(key: string, { metadata, count = 1 }: Stored<StoredEvent>): void {
    const { namespace = '', name } = metadata;
    const now = this.#clock.now();
    this.#cache.delete(key);
    this.#cache.set(key, { namespace, name, count, at: now });
    for (const [oldest, { at }] of this.#cache) {
      if (this.#cache.size <= maxCachedEvents && now - at < eventTtlMs) break;
      this.#cache.delete(oldest);
    }
  }
}

/**
 * Returns the Event source for a component: the kubelet with its node, or the scheduler under the
 * name that Pods use.
 */
function getEventSource(componentName: string): {
  readonly component: string;
  readonly host?: string;
} {
  if (componentName.startsWith('node-')) return { component: 'kubelet', host: componentName };
  return {
    component: componentName === 'scheduler' ? 'default-scheduler' : tokenOf(componentName),
  };
}
