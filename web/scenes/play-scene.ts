import { checkingEvent, findFirstFailing, sanitizeSceneEvent } from '../../bin/index.ts';
import { playPassed, playUnfinished } from '../../cluster/browser.ts';
import type { SceneEvent } from '../../cluster/index.ts';
import { loadScene } from '../../cluster/index.ts';
import { readCatalog } from '../../exercises/index.ts';
import { courseRoot } from '../../grader/index.ts';

/**
 * Plays a scene with the files in the workspace at `root`. In a browser, even passing files run on
 * a simulated cluster. Aborting `signal` stops the workers.
 */
export async function* playScene(
  root: string,
  id: string,
  signal: AbortSignal,
): AsyncIterable<SceneEvent> {
  const scene = await loadScene(id);
  const exercises = readCatalog(courseRoot).filter((exercise) => exercise.id in scene.listens);
  yield checkingEvent(exercises);
  const failing = await findFirstFailing(root, exercises, signal);
  if (failing && exercises.length > 1) {
    const text = `The scene needs your file ${failing.file}, which doesn't pass at the moment. Open the exercise "${failing.title}" to see what fails.`;
    yield { kind: 'end', ok: false, text };
    return;
  }
  yield { kind: 'preparing', text: 'Preparing the scene in your browser.' };
  const events = await (failing ? playUnfinished : playPassed)(scene, root, signal);
  yield* events.map(sanitizeSceneEvent);
}
