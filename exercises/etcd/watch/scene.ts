import type { KeyValueEvent, WatchResponse } from 'course/kit';
import type { Call, Scene, Stage } from '#scene';

const [watch, drain] = ['WatchHub.watch', 'WatchHub.drain'];

/** A key is watched while it and its neighbour change. */
export const scene: Scene = {
  listens: { 'etcd/watch': [watch, drain] },
  async play(stage) {
    const [key, other] = [`/${stage.namespace}/color`, `/${stage.namespace}/size`];
    const id = await startWatch(stage, key);
    await stage.step('The scene sets the key.', `etcdctl put ${key} blue`);
    await stage.etcd({ call: 'put', key, value: 'blue' });
    await showEvents(stage, id, 'The watcher hears of the change, and need not read the key.');
    await stage.step(
      'The scene sets another key, and then the watched key again.',
      `etcdctl put ${other} large`,
      `etcdctl put ${key} green`,
    );
    await stage.etcd({ call: 'put', key: other, value: 'large' });
    await stage.etcd({ call: 'put', key, value: 'green' });
    await showEvents(stage, id, 'The watcher hears only of its own key, and only what is new.');
    await stage.step('The scene deletes the key.', `etcdctl del ${key}`);
    await stage.etcd({ call: 'deleteRange', key });
    await showEvents(stage, id, 'A deletion is an event, too.');
    return 'Each controller in your cluster now hears of changes through your hub.';
  },
};

async function startWatch(stage: Stage, key: string): Promise<number> {
  await stage.step('The scene watches a key.', `etcdctl watch ${key}`);
  await stage.etcd({ call: 'watch', key });
  const { result } = await stage.show(watch, (call: Call<[string], number>) => ({
    asked: `watch("${call.args[0]}")`,
    answered: String(call.result),
    meaning: 'This is the id of the new watcher.',
  }));
  return result;
}

async function showEvents(stage: Stage, id: number, meaning: string): Promise<void> {
  await stage.show(drain, ({ args, result }: Call<[number], WatchResponse[]>) => {
    if (args[0] !== id) return undefined;
    const events = result.flatMap((response) => response.events);
    return { asked: `drain(${id})`, answered: events.map(tellEvent).join(', '), meaning };
  });
}

function tellEvent({ type, kv }: KeyValueEvent): string {
  return `${type} ${kv.key}${kv.value && ` "${kv.value}"`} at revision ${kv.modRevision}`;
}
