import type { DeleteRangeResponse, PutResponse, RangeOptions, RangeResponse } from 'course/kit';
import type { Call, Scene, Stage } from '#scene';

/** etcd makes each change in a write. */
const [put, deleteRange] = ['MvccStore.write.put', 'MvccStore.write.deleteRange'];
const range = 'MvccStore.range';

/** A key is written twice and deleted, and its past is read. */
export const scene: Scene = {
  listens: { 'etcd/mvcc-store': [put, deleteRange, range] },
  async play(stage) {
    const key = `/${stage.namespace}/color`;
    const first = await write(stage, key, 'blue', 'The key is new. The change gets a revision.');
    await write(stage, key, 'green', 'Your store keeps the old value, too.');
    await remove(stage, key);
    await readPast(stage, key, first);
    return 'All that your cluster knows is now in your store.';
  },
};

async function write(stage: Stage, key: string, value: string, meaning: string): Promise<number> {
  await stage.step(`The scene sets a key to "${value}".`, `etcdctl put ${key} ${value}`);
  const revision = await stage.etcd({ call: 'put', key, value });
  await stage.show(put, ({ args, result }: Call<string[], PutResponse>) => {
    if (args[0] !== key || args[1] !== value) return undefined;
    const before = result.prevKv ? `, before: "${result.prevKv.value}"` : '';
    return {
      asked: `put("${key}", "${value}")`,
      answered: `revision ${result.revision}${before}`,
      meaning,
    };
  });
  return revision;
}

async function remove(stage: Stage, key: string): Promise<void> {
  await stage.step('The scene deletes the key.', `etcdctl del ${key}`);
  await stage.etcd({ call: 'deleteRange', key });
  await stage.show(deleteRange, ({ args, result }: Call<string[], DeleteRangeResponse>) => {
    if (args[0] !== key) return undefined;
    return {
      asked: `deleteRange("${key}")`,
      answered: `revision ${result.revision}, deleted: ${result.deleted}`,
      meaning: 'A deletion is one more change in the history.',
    };
  });
}

async function readPast(stage: Stage, key: string, revision: number): Promise<void> {
  await stage.step(
    'The scene reads the key as it was at first.',
    `etcdctl get ${key} --rev=${revision}`,
  );
  await stage.etcd({ call: 'range', key, options: { revision } });
  const { args } = await stage.show(range, (call: Call<[string, RangeOptions], RangeResponse>) => {
    if (call.args[0] !== key) return undefined;
    return {
      asked: `range("${key}", { revision: ${call.args[1].revision} })`,
      answered:
        call.result.kvs.map((kv) => `"${kv.value}", version ${kv.version}`).join() || 'no key',
      meaning: 'The key is gone, but your store still knows its past.',
    };
  });
  if (args[1].revision !== revision)
    stage.seen(
      `etcd divides its keys among several of your stores, and each counts for itself. Clients know revision ${args[1].revision} as ${revision}.`,
    );
}
