import { seededRandom } from 'course/kit';
import {
  type Choice,
  createChoice,
  type Frame,
  joinItems,
  joinWithAnd,
  plural,
  type SimulationRun,
  t,
} from '#simulation';
import { FakeApiserver } from './fake-apiserver.ts';
import { type Attempt, type InformerPart, Pipeline } from './pipeline.ts';
import { type Activity, drawPipeline, podNames } from './pipeline-picture.ts';

/**
 * Lets the user change Pods, break the watch and fail syncs, while the exercise's code carries the
 * changes to a worker. Until the user makes a choice, a colleague demonstrates some.
 */
export class InformerWorld implements SimulationRun {
  readonly #server = new FakeApiserver();
  readonly #pipeline: Pipeline;
  #isConnected = true;
  /** The ids of the colleague's choices in each of the coming steps. */
  #demo: string[][];
  #activity: Activity = {};
  #narration: string[];

  constructor(part: InformerPart, seed: number) {
    this.#pipeline = new Pipeline(part, this.#server);
    const names = podNames.slice(0, 2);
    for (const name of names) this.#server.put(name);
    this.#pipeline.deliver();
    for (const _ of names) this.#pipeline.work();
    this.#demo = planDemo(names[seededRandom(seed).intn(names.length)]!);
    this.#narration = [
      t('The informer has listed Pods a and b into its cache, and is watching for changes.'),
      t('The worker has synced both, so the queue is empty.'),
    ];
  }

  step(): void {
    const ids = this.#demo.shift() ?? [];
    this.#activity = {};
    this.#narration =
      ids.length > 0
        ? [t('A colleague steps in.'), ...ids.map((id) => this.#apply(id))]
        : this.#advance();
  }

  /** The lesson's choices come first, because a small terminal shows only the first few. */
  choices(): Choice[] {
    const [first, ...others] = podNames.map((name) => this.#listPodChoices(name));
    const isConnected = this.#isConnected;
    const whyNotReconnect = isConnected && t('The watch is connected.');
    return [
      ...first!,
      createChoice(
        'disconnect',
        t('disconnect the watch'),
        !isConnected && t('The watch is already disconnected.'),
      ),
      createChoice('short-outage', t('reconnect after a short outage'), whyNotReconnect),
      createChoice('long-outage', t('reconnect after a long outage'), whyNotReconnect),
      this.#pipeline.isFailing
        ? createChoice('succeed', t('let syncs succeed'))
        : createChoice('fail', t('make syncs fail')),
      ...others.flat(),
    ];
  }

  choose(id: string): void {
    this.#demo = [];
    this.#activity = {};
    this.#narration = [this.#apply(id)];
  }

  frame(): Frame {
    const view = { server: this.#server, pipeline: this.#pipeline, isConnected: this.#isConnected };
    return { sentences: this.#narration, ...drawPipeline({ ...view, ...this.#activity }) };
  }

  #listPodChoices(name: string): Choice[] {
    const exists = this.#server.pods.has(name);
    const why = !exists && t("Pod {name} doesn't exist.", { name });
    return [
      createChoice(`update-${name}`, t('informer::update Pod {name}', { name }), why),
      exists
        ? createChoice(`delete-${name}`, t('informer::delete Pod {name}', { name }))
        : createChoice(`create-${name}`, t('informer::create Pod {name}', { name })),
    ].map((choice) => ({ ...choice, target: `Pod ${name}` }));
  }

  #apply(id: string): string {
    const server = this.#server;
    const [verb, name = ''] = id.split('-');
    switch (verb) {
      case 'create':
        return t('Pod {name} is created at {version}.', { name, version: server.put(name) });
      case 'update':
        return t('Pod {name} is updated to {version}.', { name, version: server.put(name) });
      case 'delete':
        server.delete(name);
        return t('informer::Pod {name} is deleted.', { name });
      case 'disconnect':
        this.#isConnected = false;
        return t('The watch is disconnected, so no events reach the informer.');
      case 'short':
      case 'long':
        return this.#reconnect(verb === 'long');
      default:
        this.#pipeline.isFailing = verb === 'fail';
        return verb === 'fail' ? t('From now on, syncs fail.') : t('From now on, syncs succeed.');
    }
  }

  #reconnect(isLate: boolean): string {
    this.#isConnected = true;
    this.#server.isExpired ||= isLate;
    return this.#server.isExpired
      ? t('The informer reconnects, but gets 410 Gone. Any events that it missed are lost.')
      : t('The informer reconnects, and resumes its watch where it left off.');
  }

  #advance(): string[] {
    const { events, isExpired } = this.#server;
    const { waiting, retries } = this.#pipeline;
    if (this.#isConnected && (isExpired || events.length > 0)) return this.#deliver(isExpired);
    if (waiting.length > 0 || retries.size === 0) return [this.#work()];
    return [t('informer::{ms} ms pass.', { ms: this.#pipeline.waitForRetry() }), this.#work()];
  }

  #deliver(isRelist: boolean): string[] {
    const count = this.#server.events.length;
    const delivery = this.#pipeline.deliver();
    this.#activity = { delivery, isRelist };
    const arrival = isRelist
      ? t('The informer lists all Pods again, and compares them with its cache.')
      : plural(
          'The informer applies {count} event to its cache.',
          'The informer applies {count} events to its cache.',
          count,
        );
    if (delivery.calls.length === 0) return [arrival];
    const keys = joinWithAnd(this.#pipeline.waiting) || t('no keys');
    return [
      arrival,
      t('It calls {calls}.', { calls: joinItems(delivery.calls) }),
      delivery.duplicates > 0
        ? t('Each call adds a key, but the queue drops duplicates. It holds {keys}.', { keys })
        : t('Each call adds a key. The queue holds {keys}.', { keys }),
    ];
  }

  #work(): string {
    const attempt = this.#pipeline.work();
    if (!attempt) return t('The queue is empty, so the worker has nothing to do.');
    this.#activity = { attempt };
    return this.#describe(attempt);
  }

  #describe({ key, version, failures }: Attempt): string {
    const retry = this.#pipeline.retries.get(key);
    if (failures > 0 && retry)
      return t('The sync of {key} fails, so the key backs off for {ms} ms.', {
        key,
        ms: retry.delayMs,
      });
    return version
      ? t('The worker syncs {key}, and reads {version} from the cache.', { key, version })
      : t('The worker syncs {key}, and finds that the Pod is gone.', { key });
  }
}

/** Shows a burst of events, a relist and a failing sync. In a step without choices, the code acts. */
function planDemo(name: string): string[][] {
  const update = `update-${name}`;
  const wait = (steps: number): string[][] => Array(steps).fill([]);
  return [
    [update, update, update],
    ...wait(2),
    ['disconnect', `delete-${name}`],
    ['long-outage'],
    ...wait(1),
    ['fail'],
    ...wait(6),
    ['succeed'],
  ];
}
