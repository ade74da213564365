import type { Pod, Stored } from 'course/kit';
import type { InformerMove as Move, InformerOutcome as Outcome } from '#scene';
import {
  type Call,
  joinItems,
  joinSentences,
  listPods,
  type Mismatch,
  msg,
  plural,
  type Stage,
  t,
  webSpec,
} from '#scene';
import type { ItemPicture, PartPicture } from '#simulation';

export const exercise = 'controllers/informer-workqueue';
/** The number of Pods that the scene's controller wants. */
export const replicas = 3;

/**
 * The expected handler notifications (`heard`), waiting keys (`queue`) and keys that a worker got
 * (`taken`). Keys omit the namespace. The cache isn't listed, because it must always match the
 * apiserver.
 */
type Expected = Partial<Pick<Outcome, 'heard' | 'queue' | 'taken'>>;

const rowNames = {
  apiserver: 'apiserver',
  cache: msg('scene::cache'),
  handler: msg('scene::handler'),
  queue: msg('scene::queue'),
  worker: msg('scene::worker'),
};

/** The narration for each row that an arrow can point to. */
const arrivals = {
  cache: msg('The cache receives "{label}".'),
  handler: msg('The handler receives "{label}".'),
  queue: msg('The queue receives "{label}".'),
  worker: msg('The worker receives "{label}".'),
};

/** How a move is shown. It appears as a call only if `asked`, the text of that call, is set. */
interface MoveCaption {
  readonly asked?: string;
  readonly arrow: readonly [from: keyof typeof rowNames, to: keyof typeof arrivals, label: string];
}

/** Thrown to end the scene at the first mismatch. */
export class MismatchError extends Error {
  readonly mismatch: Mismatch;

  constructor(mismatch: Mismatch) {
    super(mismatch.actual);
    this.mismatch = mismatch;
  }
}

/**
 * Drives events from the apiserver through the learner's cache and queue, with the scene acting as
 * the controller. A move is one operation on them, such as a watch event or a `get`. Each `run`
 * replays all the moves so far and checks the state after the last one.
 */
export class Pipeline {
  /** The exercise step being shown. Steps 1 to 3 cover the cache, 4 the queue and 5 the worker. */
  step = 1;
  /** The name of the deleted Pod that hasn't been replaced yet. */
  #deletedPod = '';
  readonly #stage: Stage;
  /** The version of each Pod in the apiserver. */
  readonly #pods = new Map<string, string>();
  readonly #moves: Move[] = [];
  #createdCount = 0;
  #lastOutcome: Outcome = { cache: [], heard: [], queue: [], taken: [] };
  #rows: Record<keyof Expected | 'cache', ItemPicture[]> = {
    cache: [],
    heard: [],
    queue: [],
    taken: [],
  };
  #note = '';

  constructor(stage: Stage) {
    this.#stage = stage;
    stage.draw((picture) => ({ ...picture, parts: this.#drawParts() }));
  }

  /** Returns a Pod as an informer would receive it. */
  getPod(name: string): Stored<Pod> {
    const { namespace } = this.#stage;
    const version = this.#pods.get(name) ?? 'v1';
    const metadata = { namespace, name, uid: name, resourceVersion: version.slice(1) };
    return { metadata: { ...metadata, labels: { version } } } as unknown as Stored<Pod>;
  }

  list(): Move {
    return { do: 'list', pods: [...this.#pods.keys()].map((name) => this.getPod(name)) };
  }

  /** Creates a Pod and returns its name. */
  async create(): Promise<string> {
    const name = `web-${++this.#createdCount}`;
    const spec = { ...webSpec(), terminationGracePeriodSeconds: 0 };
    await this.#stage.cluster.create('pods', {
      metadata: { name, labels: { version: 'v1' } },
      spec,
    });
    this.#pods.set(name, 'v1');
    this.#deletedPod = '';
    return name;
  }

  async relabel(name: string, version: string): Promise<void> {
    await this.#stage.cluster.patch('pods', name, { metadata: { labels: { version } } });
    this.#pods.set(name, version);
  }

  async delete(name: string): Promise<void> {
    await this.#stage.cluster.delete('pods', name);
    this.#pods.delete(name);
    this.#deletedPod = name;
  }

  /** Waits until the Pods running on the nodes match the apiserver. */
  async settle(): Promise<void> {
    await this.#stage.watch((picture) => {
      const pods = listPods(picture);
      return pods.length === this.#pods.size && pods.every(({ state }) => state === 'running');
    });
  }

  /**
   * Runs the moves and shows the outcome of the last one. Throws MismatchError if it isn't as
   * expected.
   */
  async run(moves: Move[], expected: Expected, { asked, arrow }: MoveCaption): Promise<void> {
    const stage = this.#stage;
    this.#moves.push(...moves);
    const { result } = await stage.call(exercise, 'pipeline.play', [...this.#moves]);
    const { value: outcome } = result as { value: Outcome };
    const shortenKey = (key: string) =>
      key.startsWith(`${stage.namespace}/`) ? key.split('/')[1]! : JSON.stringify(key);
    const last = {
      ...outcome,
      queue: outcome.queue.map(shortenKey),
      taken: outcome.taken.map(shortenKey),
    };
    this.#lastOutcome = last;
    this.#rows = {
      cache: diffItems(last.cache, this.#listStored()),
      heard: diffItems(last.heard, expected.heard ?? last.heard),
      queue: diffItems(last.queue, expected.queue ?? last.queue),
      taken: diffItems(last.taken, expected.taken ?? last.taken),
    };
    const [from, to, label] = arrow;
    const call = { from: t(rowNames[from]), to: t(rowNames[to]), label };
    const mismatch = this.#findMismatch(expected);
    if (asked) {
      const answered =
        this.step < 4
          ? describeItems(last.cache, msg('the cache has {items}'), msg('the cache is empty'))
          : describeItems(last.queue, msg('the queue has {items}'), msg('the queue is empty'));
      await stage.show('pipeline.play', ({ args }: Call<[Move[]]>) =>
        args[0].length === this.#moves.length
          ? { asked, answered, meaning: '', arrow: call }
          : undefined,
      );
    } else stage.narrate(t(arrivals[to], { label }), call);
    if (mismatch) throw new MismatchError(await this.#showConsequences(mismatch));
  }

  #findMismatch(expected: Expected): Mismatch | undefined {
    const { cache, heard, queue, taken } = this.#lastOutcome;
    const hasMismatch = (row: ItemPicture[]) => row.some(({ state }) => state);
    if (hasMismatch(this.#rows.cache)) {
      const stale = cache.filter((each) => !this.#listStored().includes(each));
      const missing = this.#listStored().filter((each) => !cache.includes(each));
      const actual =
        stale.length > 0
          ? t('your cache still has {items}', { items: joinItems(stale) })
          : t('your cache is missing {items}', { items: joinItems(missing) });
      const expected = this.#deletedPod
        ? t('a cache that matches the apiserver, where {pod} was deleted', {
            pod: this.#deletedPod,
          })
        : t('a cache that matches the apiserver');
      return { expected, actual };
    }
    if (hasMismatch(this.#rows.heard))
      return {
        expected: t('the handler to receive {items}', { items: joinItems(expected.heard!) }),
        actual: describeItems(heard, msg('it received {items}'), msg('it received nothing')),
      };
    if (hasMismatch(this.#rows.taken))
      return {
        expected: t('the worker to get {key}', { key: String(expected.taken) }),
        actual: describeItems(taken, msg('it has {items}'), msg('it has no key')),
      };
    if (!expected.queue || String(expected.queue) === String(queue)) return undefined;
    return {
      expected: describeItems(
        expected.queue,
        msg('{items} in the queue'),
        msg('no key in the queue'),
      ),
      actual: describeItems(queue, msg('your queue has {items}'), msg('your queue is empty')),
    };
  }

  /**
   * Shows the consequences of a mismatch by acting like a controller that trusts the cache and the
   * queue. From step 4 on, every worker that gets the deleted Pod's key replaces it.
   */
  async #showConsequences(mismatch: Mismatch): Promise<Mismatch> {
    const { cache, heard, queue, taken } = this.#lastOutcome;
    const held = this.step === 4 ? this.#moves.filter((move) => move.do === 'get').length : 0;
    const workers =
      queue.filter((key) => key === this.#deletedPod).length +
      (this.#deletedPod && taken.length === 0 ? held : 0);
    const wasNotified = heard.length > 0;
    const count = this.step < 4 ? (wasNotified ? replicas - cache.length : 0) : workers;
    for (let i = 0; i < count; i++) await this.create();
    const { size } = this.#pods;
    const hasWrongCount = size !== replicas;
    if (hasWrongCount)
      this.#note = plural(
        'wants {count} Pod, has {actual}',
        'wants {count} Pods, has {actual}',
        replicas,
        { actual: size },
      );
    await this.settle();
    if (!hasWrongCount) return mismatch;
    const advice = plural(
      'That leaves {count} Pod instead of {replicas}.',
      'That leaves {count} Pods instead of {replicas}.',
      size,
      { replicas },
    );
    return { ...mismatch, advice: joinSentences([advice, mismatch.advice ?? '']) };
  }

  #listStored(): string[] {
    return [...this.#pods].map((entry) => entry.join(' '));
  }

  #drawParts(): PartPicture[] {
    const { cache, heard, queue, taken } = this.#rows;
    const noteIfLater = (step: number) =>
      this.step < step ? { note: t('from step {step}', { step }) } : {};
    return [
      { name: t(rowNames.apiserver), items: this.#listStored().map((text) => ({ text })) },
      { name: t(rowNames.cache), mine: true, items: cache },
      { name: t(rowNames.handler), items: heard },
      { name: t(rowNames.queue), mine: this.step >= 4, items: queue, ...noteIfLater(4) },
      {
        name: t(rowNames.worker),
        mine: this.step === 5,
        items: taken,
        note: this.#note,
        isWrong: this.#note !== '',
      },
    ];
  }
}

/**
 * Returns the actual items followed by the missing ones. Unexpected items, including extra
 * duplicates, are marked as wrong.
 */
function diffItems(actual: readonly string[], expected: readonly string[]): ItemPicture[] {
  const unmatched = [...expected];
  const items = actual.map((text): ItemPicture => {
    if (!unmatched.includes(text)) return { text, state: 'wrong' };
    unmatched.splice(unmatched.indexOf(text), 1);
    return { text };
  });
  return [...items, ...unmatched.map((text): ItemPicture => ({ text, state: 'missing' }))];
}

/** Fills in the `{items}` of a message, or uses `emptyMessage` if there are none. */
function describeItems(items: readonly string[], message: string, emptyMessage: string): string {
  return items.length > 0 ? t(message, { items: joinItems(items) }) : t(emptyMessage);
}
