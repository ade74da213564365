// Plays a scene (a narrated demo of the learner's code) on a simulated cluster in a sandbox. The
// three entry points differ in whose files run. `ownIds` are the exercises that use the learner's
// file, and `fallback` is how much of that file the reference solution replaces.
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import type { Scene } from '#scene';
import { readCatalog, secretFiles, storyId } from '../../exercises/index.ts';
import { SubmissionProblem } from '../../grader/hosting.ts';
import { courseRoot, listSimulationParts } from '../../grader/index.ts';
import { createTempFolder, removeTempFolder } from '../../platform/index.ts';
import { t } from '../../text/messages.ts';
import { adminToken, createDiagnosisClusterOptions } from '../diagnosis/cluster-options.ts';
import { CoreProcess } from '../supervisor/core-process.ts';
import { buildSceneBundle, type FallbackMode } from './scene-bundle.ts';
import type { SceneEvent, VerdictSteps } from './scene-event.ts';
import { type OnEvent, type SceneCluster, simulateScene } from './simulate-scene.ts';
import { StandaloneFiles } from './standalone-files.ts';

/**
 * Extends the sandbox's timeout, so that an infinite loop can throw with its line number before the
 * sandbox is killed.
 */
const timeoutFactor = 3;

/**
 * Plays a scene on a simulated cluster and returns all events. The reference solutions act as the
 * learner's files for `ownIds`.
 */
export async function rehearseScene(
  scene: Scene,
  ownIds: readonly string[],
): Promise<SceneEvent[]> {
  const root = createTempFolder('course-scene-');
  try {
    for (const { id, answerKey, file } of readCatalog(courseRoot)) {
      if (ownIds.includes(id)) cpSync(join(answerKey, secretFiles.reference), join(root, file));
    }
    return await playInSandboxes(scene, { root, ownIds, fallback: 'none' });
  } finally {
    removeTempFolder(root);
  }
}

/**
 * Plays a scene on a simulated cluster with the workspace's current file, which may be incomplete.
 * `onEvent` receives every event but the last as it happens. Rejects only if aborted.
 */
export async function playUnfinished(
  scene: Scene,
  root: string,
  signal?: AbortSignal,
  onEvent?: OnEvent,
  { failingStep, nextStep }: VerdictSteps = {},
): Promise<SceneEvent[]> {
  const ownIds = Object.keys(scene.listens);
  try {
    return await playInSandboxes(scene, {
      root,
      ownIds,
      fallback: 'unwritten',
      failingStep,
      nextStep,
      signal,
      onEvent,
    });
  } catch (error) {
    if (!(error instanceof SubmissionProblem)) throw error;
    const text = t("Your file can't be loaded: {reason}", {
      reason: error.message.split('\n')[0]!,
    });
    return [{ kind: 'end', ok: false, outcome: 'stopped', text }];
  }
}

/**
 * Plays a scene on a simulated cluster with files that have passed, for hosts that can't run a live
 * cluster, and for a scene with `references`, whose calls a live cluster doesn't record.
 */
export function playPassed(
  scene: Scene,
  root: string,
  signal?: AbortSignal,
  onEvent?: OnEvent,
): Promise<SceneEvent[]> {
  const ownIds = Object.keys(scene.listens);
  return playInSandboxes(scene, {
    root,
    ownIds,
    fallback: 'none',
    hasPassed: true,
    signal,
    onEvent,
  });
}

interface PlayOptions extends VerdictSteps {
  readonly root: string;
  readonly ownIds: readonly string[];
  readonly fallback: FallbackMode;
  readonly hasPassed?: boolean;
  readonly signal?: AbortSignal | undefined;
  readonly onEvent?: OnEvent | undefined;
}

async function playInSandboxes(scene: Scene, options: PlayOptions): Promise<SceneEvent[]> {
  const { root, ownIds, fallback, hasPassed, failingStep, nextStep, signal, onEvent } = options;
  // The story simulation uses every exercise in the cluster, so take the list from there. Importing
  // `partNames` would pull the cluster's code into the site's bundle.
  const ids = [...listSimulationParts(storyId), ...ownIds];
  const learnerBundle = await buildSceneBundle(root, ids, ownIds, fallback, scene.references);
  const cleanups: (() => void)[] = [];
  const close = () => {
    for (const cleanup of cleanups) cleanup();
  };
  const open = async (isReference: boolean): Promise<SceneCluster> => {
    const bundle = isReference ? await buildSceneBundle(root, ids, ownIds, 'all') : learnerBundle;
    const initialState = { ...createDiagnosisClusterOptions(Date.now()), lags: scene.lags };
    const parts =
      scene.besideCluster && !hasPassed ? await buildSceneBundle(root, ids, [], 'none') : bundle;
    const sandbox = await CoreProcess.start(parts, initialState);
    const files = new StandaloneFiles(async () => bundle);
    cleanups.push(() => sandbox.kill(), files.close);
    signal?.throwIfAborted();
    const core: SceneCluster['core'] = {
      exchange: (input) => sandbox.exchange(input, timeoutFactor),
    };
    return { ...initialState, adminToken, core, call: files.call };
  };
  const openStandalone = async (isReference: boolean): Promise<SceneCluster['call']> => {
    const bundle = isReference ? await buildSceneBundle(root, ids, ownIds, 'all') : learnerBundle;
    const files = new StandaloneFiles(async () => bundle);
    cleanups.push(files.close);
    signal?.throwIfAborted();
    return files.call;
  };
  signal?.addEventListener('abort', close);
  try {
    const events: SceneEvent[] = [];
    const setup = {
      ...learnerBundle,
      open,
      hasPassed,
      failingStep,
      nextStep,
      ...(fallback === 'unwritten' && { openStandalone }),
    };
    const result = await simulateScene(scene, setup, (event) => {
      events.push(event);
      if (!signal?.aborted) onEvent?.(event);
    });
    signal?.throwIfAborted();
    return [...events, result];
  } finally {
    close();
  }
}
