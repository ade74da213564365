import type { KeyValueEvent, WatchOptions, WatchResponse } from 'course/kit';
import {
  Board,
  type Call,
  formatEach,
  joinPhrases,
  learnerPart,
  type Mismatch,
  msg,
  type Phrase,
  type Rule,
  type Scene,
  type Stage,
  type StandaloneStage,
  t,
  translatePhrase,
} from '#scene';

const exercise = 'etcd/watch';
const learnerPartName = msg('scene::your hub');
const clusterDrain = 'WatchHub.drain';
const tooFarBehind: Phrase = () => t('scene::too far behind');

/**
 * Demonstrates the learner's watch hub, which delivers a store's changes to watchers. Three
 * watchers follow the key `a`, each with the options from one exercise step. Then one is canceled
 * and another falls behind a compaction. An expected event such as `3: a=w` means that `a` was set
 * to `w` at revision 3.
 */
export const scene: Scene = {
  listens: { [exercise]: [clusterDrain] },
  referenceName: msg('scene::the hub'),
  standalone: playStandalone,
  play: async (stage) => (await playStandalone(stage)) ?? watchInCluster(stage),
};

async function playStandalone(stage: StandaloneStage): Promise<Mismatch | undefined> {
  const board = new Board(stage, exercise, [
    { name: t('scene::store') },
    learnerPart(learnerPartName),
  ]);
  const [first, second, third] = [1, 2, 3].map((n) => new Watcher(board, `watcher ${n}`)) as [
    Watcher,
    Watcher,
    Watcher,
  ];
  await applyChanges(board, ['a', 'v']);
  return board.play([
    () => watchNewChanges(board, first),
    () => replay(board, second),
    () => filter(board, third),
    () => cancel(board, third),
    () => fallBehind(board, first),
  ]);
}

async function watchNewChanges(board: Board, watcher: Watcher): Promise<Mismatch | undefined> {
  await board.stage.step(
    t('Step 1: Watcher 1 starts watching the key a after revision 2. Then a and b change.'),
    'etcdctl watch a',
  );
  await watcher.start();
  const rule = { step: 1, text: t('each new change to a, exactly once') };
  await applyChanges(board, ['a', 'w'], ['b', 'w'], ['a', 'x']);
  const mismatch = await watcher.drain(rule, ['3: a=w', '5: a=x']);
  if (mismatch) return mismatch;
  await applyChanges(board, ['a', 'y']);
  return watcher.drain(rule, ['6: a=y']);
}

async function replay(board: Board, watcher: Watcher): Promise<Mismatch | undefined> {
  await board.stage.step(
    t('Step 2: Watcher 2 asks for the changes to a from revision 3 on.'),
    'etcdctl watch a --rev=3',
  );
  await watcher.start({ startRevision: 3 });
  const rule = { step: 2, text: t('every change to the key a from revision 3 on') };
  return watcher.drain(rule, ['3: a=w', '5: a=x', '6: a=y']);
}

async function filter(board: Board, watcher: Watcher): Promise<Mismatch | undefined> {
  board.remove('watcher 2');
  await board.stage.step(
    t('Step 3: Watcher 3 wants only deletions of a, with the previous value.'),
    'etcdctl put a z; etcdctl del a',
  );
  await watcher.start({ filters: ['noput'], prevKv: true });
  await applyChanges(board, ['a', 'z'], ['a']);
  return watcher.drain({ step: 3, text: t('only the deletion, with the previous value') }, [
    withPrevious('8: del a', 'z'),
  ]);
}

async function cancel(board: Board, watcher: Watcher): Promise<Mismatch | undefined> {
  await board.stage.step(
    t('Step 4: Watcher 3 is canceled. Then a is written and deleted again.'),
    'etcdctl put a v; etcdctl del a',
  );
  await board.call('hub.cancel', watcher.id);
  await applyChanges(board, ['a', 'v'], ['a']);
  return watcher.drain({ step: 4, text: t('no events after cancel') }, []);
}

async function fallBehind(board: Board, watcher: Watcher): Promise<Mismatch | undefined> {
  board.remove('watcher 3');
  await board.stage.step(
    t('Watcher 1 still needs revision 7, but the store is compacted at revision 8.'),
    'etcdctl compaction 8',
  );
  await board.call('store.compact', 8);
  await applyChanges(board);
  return watcher.drain({ step: 4, text: t('watcher 1 to learn that it is too far behind') }, [
    tooFarBehind,
  ]);
}

/** Applies changes to the store and draws its history. A change without a value is a deletion. */
async function applyChanges(
  board: Board,
  ...changes: [key: string, value?: string][]
): Promise<void> {
  for (const [key, value] of changes)
    await (value ? board.call('store.put', key, value) : board.call('store.deleteRange', key));
  const { value: compactRevision = 0 } = await board.call<number>('store.compactRevision');
  const history = formatEach(
    await board.call<KeyValueEvent[]>('store.changes', compactRevision + 1),
    formatEvent,
  );
  const items = history.map((event) => ({ text: translatePhrase(event) }));
  const compacted =
    compactRevision > 0
      ? [
          {
            text: t('scene::up to {revision}', { revision: compactRevision }),
            state: 'gone' as const,
          },
        ]
      : [];
  board.set({ name: t('scene::store'), items: [...compacted, ...items] });
}

/** A watcher's row in the picture, with everything that it has received. */
class Watcher {
  id: number | undefined;
  readonly #board: Board;
  readonly #name: string;
  readonly #received: Phrase[] = [];

  constructor(board: Board, name: string) {
    this.#board = board;
    this.#name = name;
  }

  async start(options: WatchOptions = {}): Promise<void> {
    this.id = (await this.#board.call<number>('hub.watch', 'a', options)).value;
    this.#board.set({ name: this.#name, note: t('watches a') });
  }

  async drain(rule: Rule, expectedEvents: readonly Phrase[]): Promise<Mismatch | undefined> {
    const result = await this.#board.call<WatchResponse[]>('hub.drain', this.id);
    const drained = formatEach(result, formatResponse);
    const expected = [...this.#received, ...expectedEvents];
    this.#received.push(...drained);
    const { mine } = result;
    const mismatch = this.#board.compare(this.#name, {
      rule,
      expected,
      actual: this.#received,
      mine,
    });
    await this.#board.showCall(result, {
      asked: `drain(${this.#name})`,
      answered: joinPhrases(drained) || t('scene::no events'),
      meaning: '',
      arrow: {
        from: t(learnerPartName),
        to: this.#name,
        label: drained.length > 0 ? t('scene::events') : t('scene::no events'),
      },
    });
    return mismatch;
  }
}

async function watchInCluster(stage: Stage): Promise<string> {
  const key = `/${stage.namespace}/a`;
  const parts = [learnerPart(learnerPartName), { name: 'etcdctl' }];
  const board = new Board(stage, exercise, parts);
  await stage.step(
    t("Now the scene watches a key in your cluster's etcd, then writes to it."),
    `etcdctl watch ${key}`,
    `etcdctl put ${key} x`,
  );
  await stage.etcd({ call: 'watch', key });
  await stage.etcd({ call: 'put', key, value: 'x' });
  await stage.show(clusterDrain, ({ result }: Call<[number], WatchResponse[]>) => {
    const event = result.flatMap(({ events }) => events).find(({ kv }) => kv.key === key);
    if (!event) return undefined;
    const text = translatePhrase(formatEvent(event));
    board.set({ name: 'etcdctl', items: [{ text, state: 'new', mine: true }] });
    const arrow = { from: t(learnerPartName), to: 'etcdctl', label: t('scene::event') };
    return { asked: t("drain(etcdctl's watcher)"), answered: text, meaning: '', arrow };
  });
  return t('Every controller in your cluster now receives changes through your hub.');
}

function formatResponse(response: WatchResponse): Phrase[] {
  if (!Array.isArray(response?.events)) return [() => t('scene::no response')];
  return [...response.events.map(formatEvent), ...(response.canceled ? [tooFarBehind] : [])];
}

function formatEvent(event: KeyValueEvent): Phrase {
  if (!event?.kv) return () => t('scene::no event');
  const { type, kv, prevKv } = event;
  const description = type === 'DELETE' ? `del ${kv.key}` : `${kv.key}=${kv.value}`;
  const text = `${kv.modRevision}: ${description}`;
  return prevKv ? withPrevious(text, prevKv.value) : text;
}

function withPrevious(event: string, value: string): Phrase {
  return () => t('{event}, was {value}', { event, value });
}
