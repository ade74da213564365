import type { ObjectEvent } from 'course/kit';
import { type Mismatch, type InformerMove as Move, type Scene, type Stage, t } from '#scene';
import { exercise, MismatchError, Pipeline, replicas } from './scene/pipeline.ts';

/**
 * Shows changes flowing through the learner's cache and queue to a controller that maintains three
 * Pods, with one function below for each step of the exercise.
 * Each `pipeline.run` takes the operations to perform, the expected state and a caption. In that
 * state, `heard` lists the handler's notifications, `queue` the waiting keys and `taken` the keys
 * that a worker got.
 */
export const scene: Scene = {
  listens: { [exercise]: [] },
  besideCluster: true,
  before: { 3: { play: (stage) => playActs(stage, [initialList, watch, loseEvent]) } },
  play: (stage) => playActs(stage, [initialList, watch, relist, queueKeys, processKeys]),
};

type Act = (stage: Stage, pipeline: Pipeline) => Promise<void>;

async function playActs(stage: Stage, acts: readonly Act[]): Promise<string | Mismatch> {
  const pipeline = new Pipeline(stage);
  try {
    for (const act of acts) {
      await act(stage, pipeline);
      await pipeline.settle();
      pipeline.step++;
    }
  } catch (error) {
    if (error instanceof MismatchError) return error.mismatch;
    throw error;
  }
  return t('Every controller in your cluster now uses your cache and your queue.');
}

/** Lists the existing Pods, then registers a second handler late. */
async function initialList(stage: Stage, pipeline: Pipeline): Promise<void> {
  await stage.step(
    t('A controller wants {replicas} Pods, which already exist. Your informer lists them.', {
      replicas,
    }),
    'kubectl get pods --show-labels',
  );
  const heard: string[] = [];
  while (heard.length < replicas) heard.push(`add ${await pipeline.create()}`);
  await pipeline.run(
    [pipeline.list()],
    { heard },
    { asked: '#fill(web-1, web-2, web-3)', arrow: ['apiserver', 'cache', 'list'] },
  );
  await stage.step(t('A second handler registers late. It must be notified of every Pod too.'));
  await pipeline.run(
    [{ do: 'join' }],
    { heard },
    { arrow: ['cache', 'handler', t('scene::all Pods')] },
  );
}

async function watch(stage: Stage, pipeline: Pipeline): Promise<void> {
  await stage.step(
    t('The scene changes web-1 and deletes web-2.'),
    'kubectl label pod web-1 version=v2 --overwrite',
    'kubectl delete pod web-2',
  );
  await pipeline.relabel('web-1', 'v2');
  await pipeline.run(
    [watchEvent(pipeline, 'MODIFIED', 'web-1')],
    { heard: ['update web-1 v1 to v2'] },
    { asked: '#apply(MODIFIED web-1 v2)', arrow: ['apiserver', 'cache', 'MODIFIED web-1'] },
  );
  await pipeline.delete('web-2');
  await pipeline.run(
    [watchEvent(pipeline, 'DELETED', 'web-2')],
    { heard: ['delete web-2'] },
    { asked: '#apply(DELETED web-2)', arrow: ['apiserver', 'cache', 'DELETED web-2'] },
  );
  await replacePod(pipeline);
}

/** An informer that only watches never finds out about a deletion whose event was lost. */
async function loseEvent(stage: Stage, pipeline: Pipeline): Promise<void> {
  await stage.step(
    t("The scene deletes web-3, but the event is lost. Your informer can't relist yet."),
    'kubectl delete pod web-3',
  );
  await pipeline.delete('web-3');
  await pipeline.run(
    [{ do: 'poll' }],
    { heard: [] },
    { asked: 'poll()', arrow: ['apiserver', 'cache', t('scene::no events')] },
  );
}

async function relist(stage: Stage, pipeline: Pipeline): Promise<void> {
  await stage.step(
    t('The scene deletes web-3, but the event is lost. Your informer relists.'),
    'kubectl delete pod web-3',
  );
  await pipeline.delete('web-3');
  const heard = ['update web-1', 'update web-4', 'tombstone web-3'];
  await pipeline.run(
    [pipeline.list()],
    { heard },
    { asked: '#replace(web-1, web-4)', arrow: ['apiserver', 'cache', t('scene::new list')] },
  );
  await replacePod(pipeline);
}

async function queueKeys(stage: Stage, pipeline: Pipeline): Promise<void> {
  await stage.step(
    t('The scene deletes web-4 and adds its key twice. A worker must replace it once.'),
    'kubectl delete pod web-4',
  );
  await pipeline.delete('web-4');
  const key = `${stage.namespace}/web-4`;
  const add: Move = { do: 'add', key };
  await pipeline.run(
    [
      watchEvent(pipeline, 'DELETED', 'web-4'),
      add,
      { do: 'add', key: `${stage.namespace}/web-1` },
      add,
    ],
    { queue: ['web-4', 'web-1'] },
    { asked: 'add(web-4), add(web-1), add(web-4)', arrow: ['handler', 'queue', t('3 keys')] },
  );
  await pipeline.run(
    [{ do: 'get' }],
    { taken: ['web-4'] },
    { arrow: ['queue', 'worker', t('scene::a key')] },
  );
  await stage.step(t('The key is added again while a worker holds it. It must wait for "done".'));
  await pipeline.run([add], { queue: ['web-1'] }, { arrow: ['handler', 'queue', 'web-4'] });
  await replacePod(pipeline);
  await pipeline.run(
    [{ do: 'done', key }],
    { queue: ['web-1', 'web-4'] },
    { asked: 'done(web-4)', arrow: ['worker', 'queue', 'done'] },
  );
}

async function processKeys(stage: Stage, pipeline: Pipeline): Promise<void> {
  await stage.step(
    t('The scene deletes web-5. The first sync fails, so your worker must retry.'),
    'kubectl delete pod web-5',
  );
  await pipeline.delete('web-5');
  const keys = ['web-5'];
  await pipeline.run(
    [{ do: 'connect' }, watchEvent(pipeline, 'DELETED', 'web-5')],
    { queue: keys },
    { arrow: ['handler', 'queue', t('scene::a key')] },
  );
  await pipeline.run(
    [{ do: 'work', fails: true }],
    { taken: keys, queue: keys },
    { asked: t('processNextWorkItem(), and sync throws'), arrow: ['queue', 'worker', 'web-5'] },
  );
  await pipeline.run(
    [{ do: 'work', fails: false }],
    { taken: keys, queue: [] },
    { asked: t('processNextWorkItem(), and sync returns'), arrow: ['queue', 'worker', 'web-5'] },
  );
  await replacePod(pipeline);
}

/** Replaces a deleted Pod, as the controller would, and delivers its watch event. */
async function replacePod(pipeline: Pipeline): Promise<void> {
  const name = await pipeline.create();
  await pipeline.run(
    [watchEvent(pipeline, 'ADDED', name)],
    { heard: [`add ${name}`] },
    { arrow: ['apiserver', 'cache', `ADDED ${name}`] },
  );
}

function watchEvent(pipeline: Pipeline, type: ObjectEvent['type'], name: string): Move {
  return { do: 'event', event: { type, object: pipeline.getPod(name) } };
}
