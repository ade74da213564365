// Plays one scene on a simulated cluster, and reports its symptom to the terminal UI. Compiling and
// driving a scene takes a second of CPU time, which would hold up key presses in the UI's process.
import { loadScene, playUnfinished, type SceneEvent } from '../cluster/index.ts';
import { sanitizeSceneEvent } from '../presenter/index.ts';
import { setMessages } from '../text/messages.ts';
import type { SymptomRequest } from './commands/launch/find-symptom.ts';

const stop = new AbortController();
// The UI has moved on or exited. Aborting kills the sandboxes, after which this process ends.
process.once('disconnect', () => stop.abort());
process.once('message', async (request: SymptomRequest) => {
  if (!process.connected) return;
  const symptom = await findSymptom(request).catch((error) => {
    if (!stop.signal.aborted) throw error;
  });
  if (process.connected) process.send!(symptom ?? '');
});

async function findSymptom(request: SymptomRequest): Promise<string | undefined> {
  const { root, exercise, nextStep, messages } = request;
  setMessages(messages);
  const scene = await loadScene(exercise);
  const events = await playUnfinished(scene, root, stop.signal, stopAtTakeover, { nextStep });
  const end = sanitizeSceneEvent(events.at(-1)!);
  return end.kind === 'end' ? end.symptom : undefined;
}

/** Once the reference solution has taken over, nothing is about the learner's code. */
function stopAtTakeover(event: SceneEvent): void {
  if (event.kind === 'preparing' && event.cast?.standIns === 'all') stop.abort();
}
