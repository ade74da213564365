import { PassThrough } from 'node:stream';
import {
  findCluster,
  loadScene,
  playLive,
  playPassed,
  playUnfinished,
  type SceneEvent,
  startCluster,
} from '../../../cluster/index.ts';
import { readCatalog } from '../../../exercises/index.ts';
import { courseRoot } from '../../../grader/index.ts';
import { isWindows } from '../../../platform/index.ts';
import {
  createRegradePort,
  findSceneFailures,
  sanitizeSceneEvent,
} from '../../../presenter/index.ts';
import { t } from '../../../text/messages.ts';
import { outdatedClusterError } from '../cluster/outdated-cluster.ts';
import { chooseOwnParts, clusterTarget } from '../own-parts.ts';
import * as words from './wording.ts';

type Emit = (event: SceneEvent) => void;

/**
 * Plays a scene (a narrated demo of the learner's code) on the cluster of the workspace at `root`,
 * starting the cluster if needed. If a file doesn't pass, or on Windows, the cluster is simulated.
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
  const { listens } = await loadScene(id);
  const catalog = readCatalog(courseRoot);
  const exercises = catalog.filter((exercise) => exercise.id in listens);
  emit(words.checkingEvent(exercises));
  const failures = await findSceneFailures(createRegradePort(root), exercises, signal);
  const scene = await loadScene(
    id,
    failures.map(({ exercise }) => exercise.id),
  );
  const [failure] = failures;
  if (failure && !scene.references)
    return (await playUnfinished(scene, root, signal, emit, failure)).at(-1)!;
  if (failure || isWindows) return (await playPassed(scene, root, signal, emit)).at(-1)!;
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
