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
import {
  createRegradePort,
  findSceneFailure,
  sanitizeSceneEvent,
} from '../../../presenter/index.ts';
import { t } from '../../../text/messages.ts';
import { outdatedClusterError } from '../cluster/outdated-cluster.ts';
import { chooseOwnParts, clusterTarget } from '../own-parts.ts';
import * as words from './wording.ts';

type Emit = (event: SceneEvent) => void;

/**
 * Plays a scene (a narrated demo of the learner's code) on the cluster of the workspace at `root`,
 * starting the cluster if needed. A file that doesn't pass plays on a simulated cluster instead.
 * Never throws, and the last event is always `end`. Cleans up before returning if the signal aborts
 * or the consumer stops iterating.
 */
export async function* playScene(
  root: string,
  sceneId: string,
  signal?: AbortSignal,
): AsyncIterable<SceneEvent> {
  const events = new PassThrough({ objectMode: true });
  const consumerGone = new AbortController();
  const stopSignal = signal ? AbortSignal.any([signal, consumerGone.signal]) : consumerGone.signal;
  const emit: Emit = (event) => void events.write(sanitizeSceneEvent(event));
  const playing = play(root, sceneId, emit, stopSignal)
    .catch((error: Error) => (stopSignal.aborted ? words.stoppedEvent() : words.errorEvent(error)))
    .then((end) => events.end(sanitizeSceneEvent(end)));
  try {
    yield* events.iterator({ destroyOnReturn: false });
  } finally {
    consumerGone.abort();
    await playing;
  }
}

async function play(
  root: string,
  id: string,
  emit: Emit,
  signal: AbortSignal,
): Promise<SceneEvent> {
  const scene = await loadScene(id);
  const catalog = readCatalog(courseRoot);
  const exercises = catalog.filter((exercise) => exercise.id in scene.listens);
  emit(words.checkingEvent(exercises));
  const failure = await findSceneFailure(createRegradePort(root), exercises, signal);
  if (failure && exercises.length > 1) return words.notPassingEvent(failure.exercise);
  if (failure) return (await playUnfinished(scene, root, signal, emit, failure.step)).at(-1)!;
  if (!(await findCluster(root))) {
    emit(words.startingEvent());
    const { own } = await chooseOwnParts(clusterTarget, catalog, { workspace: root });
    try {
      await startCluster({ root, own });
    } catch (error) {
      return words.startFailedEvent(error as Error);
    }
  }
  const cluster = await findCluster(root);
  if (!cluster) throw new Error(t('your cluster has stopped'));
  if (cluster.isOutdated) return words.usageErrorEvent(outdatedClusterError(cluster));
  return playLive(scene, { root, cluster }, { emit, signal });
}
