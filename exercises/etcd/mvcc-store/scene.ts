import type {
  DeleteRangeResponse,
  KeyValue,
  KeyValueEvent,
  PutResponse,
  RangeResponse,
} from 'course/kit';
import {
  Board,
  type Call,
  formatEach,
  joinPhrases,
  learnerPart,
  type Mismatch,
  msg,
  type Phrase,
  type RigResult,
  type Rule,
  type Scene,
  type Stage,
  type StandaloneStage,
  t,
  translatePhrase,
} from '#scene';

const exercise = 'etcd/mvcc-store';
const learnerPartName = msg('scene::your store');
/** The call to listen for. The cluster's etcd makes every change through `write()`. */
const clusterPut = 'MvccStore.write.put';
const noKey: Phrase = () => t('etcd::no key');
const tooOld: Phrase = () => t('etcd::too old');

/**
 * Demonstrates the learner's multi-version store: writes two keys, reads their history, deletes
 * one, compacts and lists the changes. Each function in `playStandalone` covers one step of the
 * exercise and returns a Mismatch if a result is wrong. An empty store is at revision 1, so the
 * first write is revision 2.
 */
export const scene: Scene = {
  listens: { [exercise]: [clusterPut] },
  referenceName: msg('scene::the store'),
  standalone: playStandalone,
  play: async (stage) => (await playStandalone(stage)) ?? putInCluster(stage),
};

function playStandalone(stage: StandaloneStage): Promise<Mismatch | undefined> {
  const board = new Board(stage, exercise, [
    learnerPart(learnerPartName, { note: t('scene::empty') }),
  ]);
  return board.play([write, readHistory, remove, compact, readChanges]);
}

async function write(board: Board): Promise<Mismatch | undefined> {
  await board.stage.step(
    t('Step 1: The scene makes three changes to an empty store.'),
    'etcdctl put color blue; etcdctl put size big; etcdctl put color green',
  );
  const puts = [
    ['color', 'blue', 2, 1, 2],
    ['size', 'big', 3, 1, 3],
    ['color', 'green', 4, 2, 2],
  ] as const;
  for (const [key, value, revision, version, createRevision] of puts) {
    const put = await board.call<PutResponse>('store.put', key, value);
    const read = await board.call<RangeResponse>('store.range', key);
    const kv = read.value?.kvs?.[0];
    const answered = formatRevision(put);
    const rule = { step: 1, text: t('each put to create a new revision and version') };
    const mismatch =
      board.compare(key, {
        rule,
        expected: listDetails({ value, modRevision: revision, version, createRevision }),
        actual: kv ? listDetails(kv) : [],
        mine: put.mine,
      }) ??
      board.compare(t('scene::answer'), {
        rule,
        expected: [`revision ${revision}`],
        actual: [() => formatRevision(put)],
        mine: put.mine,
      });
    if (mismatch === undefined) board.remove(t('scene::answer'));
    drawRevision(board, put);
    const arrow = { from: t(learnerPartName), to: key, label: `put ${value}` };
    if (key === 'size' && !mismatch)
      board.stage.narrate(t('A different key gets revision 3.'), { ...arrow, mine: put.mine });
    else
      await board.showCall(put, {
        asked: `put("${key}", "${value}")`,
        answered,
        meaning: '',
        arrow,
      });
    if (mismatch) return mismatch;
  }
  return undefined;
}

async function readHistory(board: Board): Promise<Mismatch | undefined> {
  await board.stage.step(
    t('Step 2: The scene reads both keys as they were at each revision.'),
    'etcdctl get color --rev=2',
  );
  const read = await board.call<RangeResponse>('store.range', 'color', { revision: 2 });
  board.remove('color', 'size');
  const mismatch = await compareHistory(
    board,
    { step: 2, text: t('old values to stay readable') },
    read,
    {
      color: ['blue', 'blue', 'green'],
      size: [noKey, 'big', 'big'],
    },
  );
  await board.showCall(read, {
    asked: 'range("color", { revision: 2 })',
    answered: translatePhrase(formatValue(read)),
    meaning: mismatch ? '' : t('The old value is still there.'),
    arrow: { from: t(learnerPartName), to: formatRowName('color'), label: t('read at 2') },
  });
  return mismatch;
}

async function remove(board: Board): Promise<Mismatch | undefined> {
  await board.stage.step(t('Step 3: The scene deletes color.'), 'etcdctl del color');
  const response = await board.call<DeleteRangeResponse>('store.deleteRange', 'color');
  drawRevision(board, response);
  const rule = { step: 3, text: t('color to be deleted at revision 5, with its history kept') };
  const mismatch = await compareHistory(board, rule, response, {
    color: ['blue', 'blue', 'green', noKey],
    size: [noKey, 'big', 'big', 'big'],
  });
  await board.showCall(response, {
    asked: 'deleteRange("color")',
    answered: formatRevision(response),
    meaning: mismatch ? '' : t('A deletion is just another change.'),
    arrow: { from: t(learnerPartName), to: formatRowName('color'), label: t('scene::delete') },
  });
  return mismatch;
}

async function compact(board: Board): Promise<Mismatch | undefined> {
  await board.stage.step(
    t('Step 4: The scene compacts the history before revision 4.'),
    'etcdctl compaction 4',
  );
  const response = await board.call<PutResponse>('store.compact', 4);
  const { value: count } = await board.call<number>('store.versionCount');
  const rule = {
    step: 4,
    text: t('revisions 2 and 3 to be rejected as too old, and the rest to be kept'),
  };
  const mismatch =
    (await compareHistory(board, rule, response, {
      color: [tooOld, tooOld, 'green', noKey],
      size: [tooOld, tooOld, 'big', 'big'],
    })) ??
    board.compare(t('scene::history'), {
      rule: { step: 4, text: t('the store to discard color = blue, which is no longer readable') },
      expected: [formatChangeCount(3)],
      actual: [formatChangeCount(count)],
      mine: response.mine,
    });
  await board.showCall(response, {
    asked: 'compact(4)',
    answered: formatRevision(response),
    meaning: mismatch ? '' : t("size was written at 3, but it's still needed."),
    arrow: { from: t(learnerPartName), to: formatRowName('color'), label: 'compact 4' },
  });
  return mismatch;
}

async function readChanges(board: Board): Promise<Mismatch | undefined> {
  await board.stage.step(
    t('Step 5: size changes, and a watcher asks for all changes from revision 5 on.'),
    'etcdctl put size small; etcdctl watch "" --prefix --rev=5',
  );
  const put = await board.call<PutResponse>('store.put', 'size', 'small');
  drawRevision(board, put);
  const changes = await board.call<KeyValueEvent[]>('store.changes', 5);
  const actual = formatEach(
    changes,
    (each) => `${each?.kv?.modRevision}: ${each?.type} ${each?.kv?.key}`,
  );
  board.remove(t('scene::history'));
  const rule = { step: 5, text: t('every change from revision 5 on, in order') };
  const expected = ['5: DELETE color', '6: PUT size'];
  const mismatch = board.compare('watcher', { rule, expected, actual, mine: changes.mine });
  await board.showCall(changes, {
    asked: 'changes(5)',
    answered: joinPhrases(actual) || '[]',
    meaning: '',
    arrow: { from: t(learnerPartName), to: 'watcher', label: t('scene::changes') },
  });
  return mismatch;
}

/** Reads each key at every revision from 2 on and compares the values with `history`. */
async function compareHistory(
  board: Board,
  rule: Rule,
  { mine }: RigResult,
  history: Readonly<Record<string, readonly Phrase[]>>,
): Promise<Mismatch | undefined> {
  let firstMismatch: Mismatch | undefined;
  const withRevision = (value: Phrase, index: number) => () =>
    `${index + 2}: ${translatePhrase(value)}`;
  for (const [key, values] of Object.entries(history)) {
    const stored: Phrase[] = [];
    for (const index of values.keys())
      stored.push(formatValue(await board.call('store.range', key, { revision: index + 2 })));
    const expected = values.map(withRevision);
    const actual = stored.map(withRevision);
    const mismatch = board.compare(formatRowName(key), { rule, expected, actual, mine });
    firstMismatch ??= mismatch && {
      ...mismatch,
      actual: t('for {key}, {problem}', { key, problem: mismatch.actual }),
    };
  }
  return firstMismatch;
}

async function putInCluster(stage: Stage): Promise<string> {
  const key = `/${stage.namespace}/color`;
  const board = new Board(stage, exercise, [{ name: 'etcd' }, learnerPart(learnerPartName)]);
  await stage.step(t("Now the scene writes to your cluster's etcd."), `etcdctl put ${key} blue`);
  // The cluster spreads its keys over several stores, and translates their revisions into this one.
  const revision = await stage.etcd({ call: 'put', key, value: 'blue' });
  await stage.show(clusterPut, ({ args }: Call<string[]>) => {
    if (args[0] !== key) return undefined;
    const text = `${key}: ${t('{value} since {revision}', { value: 'blue', revision })}`;
    board.set(learnerPart(learnerPartName, { items: [{ text, state: 'new', mine: true }] }));
    return {
      asked: `put("${key}", "blue")`,
      answered: `revision ${revision}`,
      meaning: t('Your cluster wrote the earlier revisions.'),
      arrow: { from: 'etcd', to: t(learnerPartName), label: 'put blue' },
    };
  });
  return t('Everything your cluster knows is now in your store.');
}

function drawRevision(board: Board, result: RigResult<{ revision: number }>): void {
  const note = t('scene::at {revision}', { revision: formatRevision(result) });
  board.set(learnerPart(learnerPartName, { note }));
}

function listDetails({
  value,
  modRevision,
  version,
  createRevision,
}: Pick<KeyValue, 'value' | 'modRevision' | 'version' | 'createRevision'>): Phrase[] {
  return [
    () => t('{value} since {revision}', { value, revision: modRevision }),
    `version ${version}`,
    () => t('scene::created at {revision}', { revision: createRevision }),
  ];
}

function formatRowName(key: string): string {
  return t('{key} at rev', { key });
}

function formatRevision({ value, refused }: RigResult<{ revision: number }>): string {
  return refused ? t('scene::error {reason}', { reason: refused }) : `revision ${value?.revision}`;
}

function formatValue({ value, refused }: RigResult<RangeResponse>): Phrase {
  if (refused)
    return refused === 'Compacted' ? tooOld : () => t('scene::error {reason}', { reason: refused });
  const kv = value?.kvs?.[0];
  return kv ? kv.value || (() => t('scene::empty')) : noKey;
}

function formatChangeCount(count: number | undefined): Phrase {
  return () => t('scene::{count} changes', { count: String(count) });
}
