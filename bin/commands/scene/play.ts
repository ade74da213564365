import { PassThrough } from 'node:stream';
import {
  findCluster,
  loadScene,
  playLive,
  playUnfinished,
  type SceneEvent,
  startCluster,
} from '../../../cluster/index.ts';
import { readCatalog } from '../../../exercises/index.ts';
import { courseRoot } from '../../../grader/index.ts';
import { chooseOwnParts, clusterTarget } from '../own-parts.ts';
import { findFailing } from './find-failing.ts';
import { makeHarmless } from './make-harmless.ts';
import * as words from './wording.ts';

type Tell = (event: SceneEvent) => void;

/**
 * Plays a scene in the cluster of the workspace in the folder `root`, and starts the cluster if it must. A file that does not pass
 * plays on a simulated cluster. It never throws: the last
 * event is always `end`. After the signal, or when the reader leaves, it cleans up before it returns.
 */
export async function* playScene(
  root: string,
  sceneId: string,
  signal?: AbortSignal,
): AsyncIterable<SceneEvent> {
  const events = new PassThrough({ objectMode: true });
  const left = new AbortController();
  const stop = signal ? AbortSignal.any([signal, left.signal]) : left.signal;
  const tell: Tell = (event) => void events.write(makeHarmless(event));
  const playing = play(root, sceneId, tell, stop)
    .catch((error: Error) => (stop.aborted ? words.stopped : words.brokeOff(error)))
    .then((end) => events.end(makeHarmless(end)));
  try {
    yield* events.iterator({ destroyOnReturn: false });
  } finally {
    left.abort();
    await playing;
  }
}

async function play(
  root: string,
  id: string,
  emit: Tell,
  signal: AbortSignal,
): Promise<SceneEvent> {
  const scene = await loadScene(id);
  const catalog = readCatalog(courseRoot);
  const exercises = catalog.filter((exercise) => exercise.id in scene.listens);
  emit(words.checking(exercises));
  const failing = await findFailing(root, exercises, signal);
  if (failing && exercises.length > 1) return words.notPassing(failing);
  if (failing) return (await playUnfinished(scene, root, signal, emit)).at(-1)!;
  if (!(await findCluster(root))) {
    emit(words.starting);
    const { own } = chooseOwnParts(clusterTarget, catalog, { workspace: root });
    try {
      await startCluster({ root, own, resumeParts: true });
    } catch (error) {
      return words.notStarted(error as Error);
    }
  }
  const cluster = await findCluster(root);
  if (!cluster) throw new Error('your cluster has stopped');
  return playLive(scene, { root, cluster }, { emit, signal });
}
