import type { Deployment } from 'course/kit';
import {
  type Call,
  createWebCommand,
  type Scene,
  type Stage,
  scaleWeb,
  webDeployment,
} from '#scene';

const handler = 'SharedInformer.addEventHandler';
const [onAdd, onUpdate] = [`${handler}.onAdd`, `${handler}.onUpdate`];
const [add, work, get] = ['RateLimitingQueue.add', 'processNextWorkItem', 'SharedInformer.get'];

/** A change travels from the watch through the cache and the queue to a controller. */
export const scene: Scene = {
  listens: { 'controllers/informer-workqueue': [onAdd, onUpdate, add, work, get] },
  async play(stage) {
    await stage.step('The scene creates a Deployment that wants no Pods yet.', createWebCommand(0));
    await stage.cluster.create('deployments', webDeployment(0));
    await stage.show(onAdd, ({ args: [added] }: Call<[Deployment]>) => {
      if (added.kind !== 'Deployment') return undefined;
      return {
        asked: 'poll()',
        answered: `calls onAdd(${tell(added)})`,
        meaning: 'Your informer has a new object in its cache, and tells its handlers.',
      };
    });
    await showQueue(stage, `${stage.namespace}/web`);
    await scaleWeb(stage, 2);
    await showChange(stage);
    return 'Each controller in your cluster now works with your cache and your queue.';
  },
};

async function showQueue(stage: Stage, key: string): Promise<void> {
  await stage.show(add, ({ args }: Call<[string]>) => {
    if (args[0] !== key) return undefined;
    const meaning = 'A handler puts only the key into your queue.';
    return { asked: `queue.add("${key}")`, answered: 'nothing', meaning };
  });
  await stage.show(work, ({ result }: Call<unknown, { key: string } | undefined>) => {
    if (result?.key !== key) return undefined;
    return {
      asked: 'processNextWorkItem(queue, controller, informers)',
      answered: `{ key: "${key}" }`,
      meaning: 'Your worker has taken the key and called the controller with it.',
    };
  });
}

async function showChange(stage: Stage): Promise<void> {
  const isScaled = (object?: Deployment) =>
    object?.kind === 'Deployment' && object.spec?.replicas === 2;
  await stage.show(onUpdate, ({ args: [before, after] }: Call<[Deployment, Deployment]>) => {
    if (!isScaled(after)) return undefined;
    return {
      asked: 'poll()',
      answered: `calls onUpdate(${tell(before)}; ${tell(after)})`,
      meaning: 'The old object comes from your cache, and the new one from the watch.',
    };
  });
  await stage.show(get, ({ args, result }: Call<string[], Deployment>) => {
    if (!isScaled(result)) return undefined;
    return {
      asked: `informer.get("${args[0]}", "${args[1]}")`,
      answered: tell(result),
      meaning: 'The controller reads from your cache, and does not ask the apiserver.',
    };
  });
}

function tell({ metadata, spec }: Deployment): string {
  return `Deployment ${metadata?.name}, replicas: ${spec?.replicas}`;
}
