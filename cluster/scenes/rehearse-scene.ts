import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Scene } from '#scene';
import { readCatalog, secretFiles } from '../../exercises/index.ts';
import { SubmissionProblem } from '../../grader/hosting.ts';
import { courseRoot, listSimulationParts } from '../../grader/index.ts';
import { adminToken, beginDiagnosis } from '../diagnosis/begin-diagnosis.ts';
import { storyId } from '../story/story-home.ts';
import { CoreProcess } from '../supervisor/core-process.ts';
import { LoneFiles } from './lone-file.ts';
import { castScene, type StandingIn } from './scene-cast.ts';
import type { SceneEvent } from './scene-event.ts';
import { type OnEvent, simulateScene, type Theater } from './simulate-scene.ts';

/** A loop is to end itself, with its line, before its box is ended. */
const patience = 3;

/** Plays a scene on a simulated cluster. The references stand in the place of the learner's files of `own`. Gives all events. */
export async function rehearseScene(scene: Scene, own: readonly string[]): Promise<SceneEvent[]> {
  const root = mkdtempSync(join(tmpdir(), 'course-scene-'));
  try {
    for (const { id, answerKey, file } of readCatalog(courseRoot))
      if (own.includes(id)) cpSync(join(answerKey, secretFiles.reference), join(root, file));
    return await playInBoxes(scene, { root, own, standing: 'none' });
  } finally {
    rmSync(root, { recursive: true, force: true });
  }
}

/** The same with the file that the workspace `root` has now, however far it is. `onEvent` gets the events before the end as soon as they are known. Rejects only after the signal. */
export async function playUnfinished(
  scene: Scene,
  root: string,
  signal?: AbortSignal,
  onEvent?: OnEvent,
): Promise<SceneEvent[]> {
  const own = Object.keys(scene.listens);
  try {
    return await playInBoxes(scene, { root, own, standing: 'unwritten', signal, onEvent });
  } catch (error) {
    if (!(error instanceof SubmissionProblem)) throw error;
    const text = `Your file can't be loaded: ${error.message.split('\n')[0]}`;
    return [{ kind: 'end', ok: false, outcome: 'stopped', text }];
  }
}

/** The same with files that have passed, where no live cluster can run. */
export function playPassed(
  scene: Scene,
  root: string,
  signal?: AbortSignal,
): Promise<SceneEvent[]> {
  const own = Object.keys(scene.listens);
  return playInBoxes(scene, { root, own, standing: 'none', hasPassed: true, signal });
}

interface Wish {
  readonly root: string;
  readonly own: readonly string[];
  readonly standing: StandingIn;
  readonly hasPassed?: boolean;
  readonly signal?: AbortSignal | undefined;
  readonly onEvent?: OnEvent | undefined;
}

async function playInBoxes(scene: Scene, wish: Wish): Promise<SceneEvent[]> {
  const { root, own, standing, hasPassed, signal, onEvent } = wish;
  // The story has all parts. `partNames` would bring the cluster's code into the site's page.
  const ids = [...listSimulationParts(storyId), ...own];
  const mine = await castScene(root, ids, own, standing);
  const ends: (() => void)[] = [];
  const close = () => {
    for (const end of ends) end();
  };
  const open = async (isReference: boolean): Promise<Theater> => {
    const cast = isReference ? await castScene(root, ids, own, 'all') : mine;
    const beginning = { ...beginDiagnosis(Date.now()), lags: scene.lags };
    const parts = scene.besideCluster && !hasPassed ? await castScene(root, ids, [], 'none') : cast;
    const box = await CoreProcess.start(parts, beginning);
    const files = new LoneFiles(async () => cast);
    ends.push(() => box.kill(), files.close);
    signal?.throwIfAborted();
    const core: Theater['core'] = { exchange: (input) => box.exchange(input, patience) };
    return { ...beginning, adminToken, core, call: files.call };
  };
  const openAlone = async (isReference: boolean): Promise<Theater['call']> => {
    const cast = isReference ? await castScene(root, ids, own, 'all') : mine;
    const files = new LoneFiles(async () => cast);
    ends.push(files.close);
    signal?.throwIfAborted();
    return files.call;
  };
  signal?.addEventListener('abort', close);
  try {
    const events: SceneEvent[] = [];
    const production = { ...mine, open, hasPassed, ...(standing === 'unwritten' && { openAlone }) };
    const end = await simulateScene(scene, production, (event) => {
      events.push(event);
      if (!signal?.aborted) onEvent?.(event);
    });
    signal?.throwIfAborted();
    return [...events, end];
  } finally {
    close();
  }
}
