import { playPassed, playUnfinished } from '../../cluster/browser.ts';
import type { SceneEvent } from '../../cluster/index.ts';
import { loadScene } from '../../cluster/index.ts';
import { readCatalog } from '../../exercises/index.ts';
import { courseRoot, type ResultRecord } from '../../grader/index.ts';
import { createRegradePort, findSceneFailures, sanitizeSceneEvent } from '../../presenter/index.ts';

/**
 * Plays a scene with the files in the workspace at `root`. In a browser, even passing files run on
 * a simulated cluster. They're graded first, unless the caller has their verdict. Aborting
 * `signal` stops the workers.
 */
export async function* playScene(
  root: string,
  id: string,
  signal: AbortSignal,
  verdict?: ResultRecord,
): AsyncIterable<SceneEvent> {
  const { listens } = await loadScene(id);
  const exercises = readCatalog(courseRoot).filter((exercise) => exercise.id in listens);
  const grader = verdict ? { regrade: () => [verdict] } : createRegradePort(root);
  const failures = await findSceneFailures(grader, exercises, signal);
  const scene = await loadScene(
    id,
    failures.map(({ exercise }) => exercise.id),
  );
  const [failure] = failures;
  const play = failure && !scene.references ? playUnfinished : playPassed;
  const events = new ReadableStream<SceneEvent>({
    async start(stream) {
      const all = await play(scene, root, signal, (event) => stream.enqueue(event), failure);
      stream.enqueue(all.at(-1)!);
      stream.close();
    },
  }).getReader();
  // Safari can't iterate over a stream.
  for (let next = await events.read(); !next.done; next = await events.read())
    yield sanitizeSceneEvent(next.value);
}
