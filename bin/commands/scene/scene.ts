import { setTimeout } from 'node:timers/promises';
import { finaleId, type SceneEvent } from '../../../cluster/index.ts';
import { exerciseProgress, type LearnerSession } from '../../../learner/index.ts';
import { UsageError } from '../../../platform/index.ts';
import { type Line, makeVisible, plainText, printLines } from '../../../text/index.ts';
import { type ExitCode, exitCode } from '../../exit-code.ts';
import { findExercise } from '../../find-exercise.ts';
import { commandLines, sceneLines, scenePictureLines } from '../../pictures/scene-lines.ts';
import { openSession } from '../../session.ts';
import { getPageStyle, getTerminalInfo, printColored, printData } from '../../terminal.ts';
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
  let picture: SceneEvent['picture'];
  for await (const told of playScene(session.workspace.dir, id, stop.signal)) {
    const event = addAdvice(told, id);
    if (!options.json) await printEvent(event, picture, stop.signal);
    // Programs know the kinds that have words, and the next of those brings its picture along.
    else if (event.kind !== 'picture') printData(`${makeVisible(JSON.stringify(event))}\n`);
    picture = event.picture ?? picture;
    isOk = event.kind === 'end' && event.ok;
  }
  process.off('SIGINT', interrupt).off('SIGTERM', interrupt);
  return isOk ? exitCode.success : exitCode.notPassed;
}

/** A scene on a simulated cluster ends with the way to the verdict. */
function addAdvice(event: SceneEvent, id: string): SceneEvent {
  if (event.kind !== 'end' || !event.outcome) return event;
  return { ...event, text: `${event.text} To see what fails: npx course grade ${id}` };
}

/** Each step ends with the picture of what has come of it, which is `before` the next step or the end. */
async function printEvent(
  event: SceneEvent,
  before: SceneEvent['picture'],
  signal: AbortSignal,
): Promise<void> {
  if (event.kind === 'picture') return;
  const { width, color } = getPageStyle();
  const isBreak = event.kind === 'step' || event.kind === 'end';
  const lines = [
    ...(isBreak ? [[]] : []),
    ...(isBreak && before ? [...drawPicture(before, width), []] : []),
    ...sceneLines(event, width),
    ...(event.kind === 'step' ? event.commands.flatMap((each) => commandLines(each, width)) : []),
  ];
  printColored(printLines(lines, { color }));
  const isRead = event.kind === 'step' || event.kind === 'call';
  if (isRead && getTerminalInfo().interactive && !signal.aborted) await setTimeout(readingMs);
}

function drawPicture(picture: NonNullable<SceneEvent['picture']>, columns: number): Line[] {
  const setting = { columns, rows: 24, spoken: process.env.ACCESSIBLE === '1' };
  const lines = scenePictureLines({ ...picture, call: undefined }, setting);
  return lines.filter((row) => plainText(row).trim() !== '');
}

function findScene({ catalog }: LearnerSession, name: string): string {
  if (name === finaleId) return name;
  const { id, hasScene } = findExercise(catalog, name);
  if (hasScene) return id;
  const scenes = [...catalog.filter((each) => each.hasScene).map((each) => each.id), finaleId];
  throw new UsageError(`${id} has no scene.`, `Available scenes: ${scenes.join(', ')}.`);
}

function findLastPassed({ catalog, progress }: LearnerSession): string {
  const state = progress.read();
  const passedAt = (id: string) => exerciseProgress(state, id).firstPassedAt;
  const [last] = catalog
    .filter(({ id, hasScene }) => hasScene && passedAt(id) !== undefined)
    .sort((a, b) => passedAt(b.id)! - passedAt(a.id)!);
  if (last) return last.id;
  throw new UsageError(
    "A scene shows your code in action, but you haven't passed an exercise that has one yet.",
    'Specify an exercise, for example: npx course scene start/warm-up',
  );
}
