import type { DeleteRangeResponse, KeyValueEvent, PutResponse, RangeResponse } from 'course/kit';
import {
  Board,
  type Call,
  formatEach,
  type Mismatch,
  type RigResult,
  type Scene,
  type Stage,
  type StandaloneStage,
} from '#scene';

const exercise = 'etcd/mvcc-store';
const learnerPartName = 'your store';
/** The call to listen for. The cluster's etcd makes every change through `write()`. */
const clusterPut = 'MvccStore.write.put';

/**
 * Demonstrates the learner's multi-version store: writes two keys, reads their history, deletes
 * one, compacts and lists the changes. Each function in `playStandalone` covers one step of the
 * exercise and returns a Mismatch if a result is wrong. An empty store is at revision 1, so the
 * first write is revision 2.
 */
export const scene: Scene = {
  listens: { [exercise]: [clusterPut] },
  standalone: playStandalone,
  play: async (stage) => (await playStandalone(stage)) ?? putInCluster(stage),
};

function playStandalone(stage: StandaloneStage): Promise<Mismatch | undefined> {
  const board = new Board(stage, exercise, [{ name: learnerPartName, mine: true, note: 'empty' }]);
  return board.play([write, readHistory, remove, compact, readChanges]);
}

async function write(board: Board): Promise<Mismatch | undefined> {
  await board.stage.step(
    'Step 1: The scene makes three changes to an empty store.',
    'etcdctl put color blue; etcdctl put size big; etcdctl put color green',
  );
  const puts = [
    ['color', 'blue', 2, 'version 1', 'created at 2'],
    ['size', 'big', 3, 'version 1', 'created at 3'],
    ['color', 'green', 4, 'version 2', 'created at 2'],
  ] as const;
  for (const [key, value, revision, ...expectedDetails] of puts) {
    const put = await board.call<PutResponse>('store.put', key, value);
    const read = await board.call<RangeResponse>('store.range', key);
    const kv = read.value?.kvs?.[0];
    const answered = formatRevision(put);
    const rule = 'each put to create a new revision and version (step 1)';
    const mismatch =
      board.compare(key, {
        rule,
        expected: [`${value} since ${revision}`, ...expectedDetails],
        actual: kv
          ? [
              `${kv.value} since ${kv.modRevision}`,
              `version ${kv.version}`,
              `created at ${kv.createRevision}`,
            ]
          : [],
        mine: put.mine,
      }) ??
      board.compare('answer', {
        rule,
        expected: [`revision ${revision}`],
        actual: [answered],
        mine: put.mine,
      });
    if (mismatch === undefined) board.remove('answer');
    board.set({ name: learnerPartName, mine: true, note: `at ${answered}` });
    const arrow = { from: learnerPartName, to: key, label: `put ${value}` };
    if (key === 'size' && !mismatch)
      board.stage.narrate('A different key gets revision 3.', { ...arrow, mine: put.mine });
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
    'Step 2: The scene reads both keys as they were at each revision.',
    'etcdctl get color --rev=2',
  );
  const read = await board.call<RangeResponse>('store.range', 'color', { revision: 2 });
  board.remove('color', 'size');
  const mismatch = await compareHistory(board, 'old values to stay readable (step 2)', read, {
    color: ['blue', 'blue', 'green'],
    size: ['no key', 'big', 'big'],
  });
  await board.showCall(read, {
    asked: 'range("color", { revision: 2 })',
    answered: formatValue(read),
    meaning: mismatch ? '' : 'The old value is still there.',
    arrow: { from: learnerPartName, to: formatRowName('color'), label: 'read at 2' },
  });
  return mismatch;
}

async function remove(board: Board): Promise<Mismatch | undefined> {
  await board.stage.step('Step 3: The scene deletes color.', 'etcdctl del color');
  const response = await board.call<DeleteRangeResponse>('store.deleteRange', 'color');
  board.set({ name: learnerPartName, mine: true, note: `at ${formatRevision(response)}` });
  const rule = 'color to be deleted at revision 5, with its history kept (step 3)';
  const mismatch = await compareHistory(board, rule, response, {
    color: ['blue', 'blue', 'green', 'no key'],
    size: ['no key', 'big', 'big', 'big'],
  });
  await board.showCall(response, {
    asked: 'deleteRange("color")',
    answered: formatRevision(response),
    meaning: mismatch ? '' : 'A deletion is just another change.',
    arrow: { from: learnerPartName, to: formatRowName('color'), label: 'delete' },
  });
  return mismatch;
}

async function compact(board: Board): Promise<Mismatch | undefined> {
  await board.stage.step(
    'Step 4: The scene compacts the history before revision 4.',
    'etcdctl compaction 4',
  );
  const response = await board.call<PutResponse>('store.compact', 4);
  const { value: count } = await board.call<number>('store.versionCount');
  const rule = 'revisions 2 and 3 to be rejected as too old, and the rest to be kept (step 4)';
  const mismatch =
    (await compareHistory(board, rule, response, {
      color: ['too old', 'too old', 'green', 'no key'],
      size: ['too old', 'too old', 'big', 'big'],
    })) ??
    board.compare('history', {
      rule: 'the store to discard color = blue, which is no longer readable (step 4)',
      expected: ['3 changes'],
      actual: [`${count} changes`],
      mine: response.mine,
    });
  await board.showCall(response, {
    asked: 'compact(4)',
    answered: formatRevision(response),
    meaning: mismatch ? '' : "size was written at 3, but it's still needed.",
    arrow: { from: learnerPartName, to: formatRowName('color'), label: 'compact 4' },
  });
  return mismatch;
}

async function readChanges(board: Board): Promise<Mismatch | undefined> {
  await board.stage.step(
    'Step 5: size changes, and a watcher asks for all changes from revision 5 on.',
    'etcdctl put size small; etcdctl watch "" --prefix --rev=5',
  );
  const put = await board.call<PutResponse>('store.put', 'size', 'small');
  board.set({ name: learnerPartName, mine: true, note: `at ${formatRevision(put)}` });
  const changes = await board.call<KeyValueEvent[]>('store.changes', 5);
  const actual = formatEach(
    changes,
    (each) => `${each?.kv?.modRevision}: ${each?.type} ${each?.kv?.key}`,
  );
  board.remove('history');
  const rule = 'every change from revision 5 on, in order (step 5)';
  const expected = ['5: DELETE color', '6: PUT size'];
  const mismatch = board.compare('watcher', { rule, expected, actual, mine: changes.mine });
  await board.showCall(changes, {
    asked: 'changes(5)',
    answered: actual.join(', ') || '[]',
    meaning: '',
    arrow: { from: learnerPartName, to: 'watcher', label: 'changes' },
  });
  return mismatch;
}

/** Reads each key at every revision from 2 on and compares the values with `history`. */
async function compareHistory(
  board: Board,
  rule: string,
  { mine }: RigResult,
  history: Readonly<Record<string, readonly string[]>>,
): Promise<Mismatch | undefined> {
  let firstMismatch: Mismatch | undefined;
  const withRevision = (value: string, index: number) => `${index + 2}: ${value}`;
  for (const [key, values] of Object.entries(history)) {
    const stored: string[] = [];
    for (const index of values.keys())
      stored.push(formatValue(await board.call('store.range', key, { revision: index + 2 })));
    const [expected, actual] = [values.map(withRevision), stored.map(withRevision)];
    const mismatch = board.compare(formatRowName(key), { rule, expected, actual, mine });
    firstMismatch ??= mismatch && { ...mismatch, actual: `for ${key}, ${mismatch.actual}` };
  }
  return firstMismatch;
}

async function putInCluster(stage: Stage): Promise<string> {
  const key = `/${stage.namespace}/color`;
  const board = new Board(stage, exercise, [
    { name: 'etcd' },
    { name: learnerPartName, mine: true },
  ]);
  await stage.step("Now the scene writes to your cluster's etcd.", `etcdctl put ${key} blue`);
  await stage.etcd({ call: 'put', key, value: 'blue' });
  await stage.show(clusterPut, ({ args, result }: Call<string[], PutResponse>) => {
    if (args[0] !== key) return undefined;
    const text = `${key}: blue since ${result.revision}`;
    board.set({ name: learnerPartName, mine: true, items: [{ text, state: 'new', mine: true }] });
    return {
      asked: `put("${key}", "blue")`,
      answered: `revision ${result.revision}`,
      meaning: 'Your cluster wrote the earlier revisions.',
      arrow: { from: 'etcd', to: learnerPartName, label: 'put blue' },
    };
  });
  return 'Everything your cluster knows is now in your store.';
}

function formatRowName(key: string): string {
  return `${key} at rev`;
}

function formatRevision({ value, refused }: RigResult<{ revision: number }>): string {
  return refused ? `error ${refused}` : `revision ${value?.revision}`;
}

function formatValue({ value, refused }: RigResult<RangeResponse>): string {
  if (refused) return refused === 'Compacted' ? 'too old' : `error ${refused}`;
  const kv = value?.kvs?.[0];
  return kv ? kv.value || 'empty' : 'no key';
}
