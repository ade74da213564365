import type { Pod, Stored } from 'course/kit';
import type { InformerMove as Move, InformerOutcome as Outcome } from '#scene';
import { type Call, countNoun, listPods, type Mismatch, type Stage, webSpec } from '#scene';
import type { ItemPicture, PartPicture } from '#simulation';

export const exercise = 'controllers/informer-workqueue';
/** So many Pods the scene's controller wants. */
export const replicas = 3;

/** What the brief demands after a move, beside a cache that is like the apiserver. Keys are without their namespace. */
type Wanted = Partial<Pick<Outcome, 'heard' | 'queue' | 'taken'>>;

/** A move in few words. Without `asked`, it is not shown as a call. */
interface Words {
  readonly asked?: string;
  readonly travels: readonly [from: string, to: string, label: string];
}

/** Ends the scene. */
export class Stop extends Error {
  readonly mismatch: Mismatch;

  constructor(mismatch: Mismatch) {
    super(mismatch.came);
    this.mismatch = mismatch;
  }
}

/** The way from the apiserver through the learner's cache and queue to a controller, which the scene plays itself. */
export class Pipeline {
  /** The step of the exercise that is played. */
  step = 1;
  /** The Pod that is gone and not replaced yet. */
  #lost = '';
  readonly #stage: Stage;
  /** The version of each Pod in the apiserver. */
  readonly #pods = new Map<string, string>();
  readonly #moves: Move[] = [];
  #made = 0;
  #last: Outcome = { cache: [], heard: [], queue: [], taken: [] };
  #rows: Record<keyof Wanted | 'cache', ItemPicture[]> = {
    cache: [],
    heard: [],
    queue: [],
    taken: [],
  };
  #note = '';

  constructor(stage: Stage) {
    this.#stage = stage;
    stage.draw((plain) => ({ ...plain, parts: this.#drawParts() }));
  }

  /** The Pod as an informer gets it. */
  objectOf(name: string): Stored<Pod> {
    const [{ namespace }, version] = [this.#stage, this.#pods.get(name) ?? 'v1'];
    const metadata = { namespace, name, uid: name, resourceVersion: version.slice(1) };
    return { metadata: { ...metadata, labels: { version } } } as unknown as Stored<Pod>;
  }

  list(): Move {
    return { do: 'list', pods: [...this.#pods.keys()].map((name) => this.objectOf(name)) };
  }

  /** Gives the name of the new Pod. */
  async create(): Promise<string> {
    const name = `web-${++this.#made}`;
    const spec = { ...webSpec(), terminationGracePeriodSeconds: 0 };
    await this.#stage.cluster.create('pods', {
      metadata: { name, labels: { version: 'v1' } },
      spec,
    });
    this.#pods.set(name, 'v1');
    this.#lost = '';
    return name;
  }

  async relabel(name: string, version: string): Promise<void> {
    await this.#stage.cluster.patch('pods', name, { metadata: { labels: { version } } });
    this.#pods.set(name, version);
  }

  async delete(name: string): Promise<void> {
    await this.#stage.cluster.delete('pods', name);
    this.#pods.delete(name);
    this.#lost = name;
  }

  /** Lets the Pods on the nodes follow. */
  async settle(): Promise<void> {
    await this.#stage.watch((plain) => {
      const pods = listPods(plain);
      return pods.length === this.#pods.size && pods.every(({ state }) => state === 'running');
    });
  }

  /** Makes the moves, and shows what comes of the last one. Throws Stop if that is wrong. */
  async make(moves: Move[], wanted: Wanted, { asked, travels }: Words): Promise<void> {
    const stage = this.#stage;
    this.#moves.push(...moves);
    const { result } = await stage.call(exercise, 'pipeline.play', [...this.#moves]);
    const { value: outcome } = result as { value: Outcome };
    const short = (key: string) =>
      key.startsWith(`${stage.namespace}/`) ? key.split('/')[1]! : JSON.stringify(key);
    const last = { ...outcome, queue: outcome.queue.map(short), taken: outcome.taken.map(short) };
    this.#last = last;
    this.#rows = {
      cache: compare(last.cache, this.#listStored()),
      heard: compare(last.heard, wanted.heard ?? last.heard),
      queue: compare(last.queue, wanted.queue ?? last.queue),
      taken: compare(last.taken, wanted.taken ?? last.taken),
    };
    const [from, to, label] = travels;
    const mismatch = this.#judge(wanted);
    if (asked) {
      const [row, items] = this.step < 4 ? ['cache', last.cache] : ['queue', last.queue];
      const words = { asked, answered: `the ${row} ${tell(items)}`, meaning: '' };
      await stage.show('pipeline.play', ({ args }: Call<[Move[]]>) =>
        args[0].length === this.#moves.length
          ? { ...words, travels: { from, to, label } }
          : undefined,
      );
    } else stage.seen(`The ${to} receives "${label}".`, { from, to, label });
    if (mismatch) throw new Stop(await this.#showHarm(mismatch));
  }

  #judge(wanted: Wanted): Mismatch | undefined {
    const { cache, heard, queue, taken } = this.#last;
    const isOff = (row: ItemPicture[]) => row.some(({ state }) => state);
    if (isOff(this.#rows.cache)) {
      const stale = cache.filter((each) => !this.#listStored().includes(each));
      const missing = this.#listStored().filter((each) => !cache.includes(each));
      const came = stale.length > 0 ? `still ${tell(stale)}` : `is missing ${missing.join(', ')}`;
      return { wanted: 'a cache that matches the apiserver', came: `your cache ${came}` };
    }
    if (isOff(this.#rows.heard))
      return {
        wanted: `the handler to receive ${wanted.heard!.join(', ')}`,
        came: `it received ${heard.join(', ') || 'nothing'}`,
      };
    if (isOff(this.#rows.taken))
      return {
        wanted: `the worker to get ${wanted.taken}`,
        came: `it ${tell(taken, 'has no key')}`,
      };
    if (!wanted.queue || String(wanted.queue) === String(queue)) return undefined;
    return {
      wanted: `${wanted.queue.join(', ') || 'no key'} in the queue`,
      came: `your queue ${tell(queue)}`,
    };
  }

  /** The controller believes the cache and the queue. With a queue, each worker that gets the lost Pod's key replaces it. */
  async #showHarm({ wanted, came }: Mismatch): Promise<Mismatch> {
    const { cache, heard, queue, taken } = this.#last;
    const held = this.step === 4 ? this.#moves.filter((move) => move.do === 'get').length : 0;
    const workers =
      queue.filter((key) => key === this.#lost).length +
      (this.#lost && taken.length === 0 ? held : 0);
    const isWoken = heard.length > 0;
    const count = this.step < 4 ? (isWoken ? replicas - cache.length : 0) : workers;
    for (let made = 0; made < count; made++) await this.create();
    const { size } = this.#pods;
    const isHarmed = size !== replicas;
    if (isHarmed) this.#note = `wants ${countNoun(replicas, 'Pod')}, has ${size}`;
    await this.settle();
    return {
      wanted,
      came: isHarmed
        ? `${came}. That leaves ${countNoun(size, 'Pod')} instead of ${replicas}`
        : came,
    };
  }

  #listStored(): string[] {
    return [...this.#pods].map((entry) => entry.join(' '));
  }

  #drawParts(): PartPicture[] {
    const { cache, heard, queue, taken } = this.#rows;
    const later = (step: number) => (this.step < step ? { note: `from step ${step}` } : {});
    return [
      { name: 'apiserver', items: this.#listStored().map((text) => ({ text })) },
      { name: 'cache', mine: true, items: cache },
      { name: 'handler', items: heard },
      { name: 'queue', mine: this.step >= 4, items: queue, ...later(4) },
      {
        name: 'worker',
        mine: this.step === 5,
        items: taken,
        note: this.#note,
        isWrong: this.#note !== '',
      },
    ];
  }
}

/** What is there, and behind it what is missing. Of two that are alike, the second is wrong. */
function compare(there: readonly string[], wanted: readonly string[]): ItemPicture[] {
  const left = [...wanted];
  const items = there.map((text): ItemPicture => {
    if (!left.includes(text)) return { text, state: 'wrong' };
    left.splice(left.indexOf(text), 1);
    return { text };
  });
  return [...items, ...left.map((text): ItemPicture => ({ text, state: 'missing' }))];
}

function tell(items: readonly string[], none = 'is empty'): string {
  return items.length > 0 ? `has ${items.join(', ')}` : none;
}
