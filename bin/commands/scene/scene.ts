import { setTimeout } from 'node:timers/promises';
import { finaleId, type SceneEvent } from '../../../cluster/index.ts';
import { makeVisible } from '../../../grader/index.ts';
import { type ExitCode, exitCode } from '../../exit-code.ts';
import { findExercise } from '../../find-exercise.ts';
import { exerciseProgress } from '../../learner/progress/progress-state.ts';
import { type LearnerSession, openSession } from '../../learner-session.ts';
import { pageStyle, printData, printPainted, terminalFacts } from '../../terminal.ts';
import { printLines } from '../../text/print-lines.ts';
import { sceneLines } from '../../text/scene-lines.ts';
import { UsageError } from '../../usage-error.ts';
import { playScene } from './play.ts';

interface SceneOptions {
  readonly workspace?: string;
  readonly json?: boolean;
}

/** A person needs a moment for each event. */
const readingMs = 600;

/** Plays a scene, and prints its events as they come. */
export async function scene(name: string | undefined, options: SceneOptions): Promise<ExitCode> {
  const session = await openSession(options.workspace);
  const id = name === undefined ? findLastPassed(session) : findScene(session, name);
  const stop = new AbortController();
  const interrupt = () => stop.abort();
  process.once('SIGINT', interrupt).once('SIGTERM', interrupt);
  let isOk = false;
  for await (const event of playScene(session.workspace.dir, id, stop.signal)) {
    if (options.json) printData(`${makeVisible(JSON.stringify(event))}\n`);
    else await printEvent(event, stop.signal);
    isOk = event.kind === 'end' && event.ok;
  }
  process.off('SIGINT', interrupt).off('SIGTERM', interrupt);
  return isOk ? exitCode.done : exitCode.notPassed;
}

async function printEvent(event: SceneEvent, signal: AbortSignal): Promise<void> {
  const { width, color } = pageStyle();
  printPainted(printLines(sceneLines(event, width), { color }));
  const isRead = event.kind === 'step' || event.kind === 'call';
  if (isRead && terminalFacts().interactive && !signal.aborted) await setTimeout(readingMs);
}

function findScene({ catalog }: LearnerSession, name: string): string {
  if (name === finaleId) return name;
  const { id, hasScene } = findExercise(catalog, name);
  if (hasScene) return id;
  const scenes = [...catalog.filter((each) => each.hasScene).map((each) => each.id), finaleId];
  throw new UsageError(`${id} has no scene.`, `These scenes exist: ${scenes.join(', ')}.`);
}

function findLastPassed({ catalog, progress }: LearnerSession): string {
  const state = progress.read();
  const passedAt = (id: string) => exerciseProgress(state, id).firstPassedAt;
  const [last] = catalog
    .filter(({ id, hasScene }) => hasScene && passedAt(id) !== undefined)
    .sort((a, b) => passedAt(b.id)! - passedAt(a.id)!);
  if (last) return last.id;
  throw new UsageError(
    'A scene shows your code at work, but you have not yet passed an exercise that has one.',
    'Begin with the warm-up: npx course launch',
  );
}
