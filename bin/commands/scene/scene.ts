import { setTimeout } from 'node:timers/promises';
import { finaleId, type SceneEvent } from '../../../cluster/index.ts';
import {
  exerciseProgress,
  finishFinale,
  type LearnerSession,
  listSteps,
  type Outline,
  type Progress,
} from '../../../learner/index.ts';
import { UsageError } from '../../../platform/index.ts';
import { findExercise } from '../../../presenter/index.ts';
import { escapeControlChars, type Line, plainText, renderLines } from '../../../text/index.ts';
import { joinItems, joinSentences, t } from '../../../text/messages.ts';
import { type ExitCode, exitCode } from '../../exit-code.ts';
import { withInterrupt } from '../../interrupt.ts';
import {
  renderCommand,
  renderSceneEvent,
  renderScenePicture,
} from '../../pictures/render-scene.ts';
import { openSession } from '../../session.ts';
import { readCurrentProgress } from '../../status.ts';
import {
  getPageStyle,
  getTerminalInfo,
  printColored,
  printData,
  printText,
} from '../../terminal.ts';
import { suggestFirstOutage } from '../on-call.ts';
import { addWorkspaceFlag } from '../workspace-flag.ts';
import { playScene } from './play.ts';

interface SceneOptions {
  readonly workspace?: string;
  readonly json?: boolean;
}

/** The pause that gives the user time to read each event. */
const readingPauseMs = 600;

/**
 * Plays a scene, which is a scripted demo of the learner's code running in a cluster, and prints
 * its events as they arrive. Defaults to the scene of the most recently passed exercise. Events can
 * carry a `picture` (a diagram of the cluster), and the latest one is drawn between steps.
 */
export async function scene(name: string | undefined, options: SceneOptions): Promise<ExitCode> {
  const session = await openSession(options.workspace);
  const id = name === undefined ? await findLastPassed(session) : findScene(session, name);
  const isOk = await withInterrupt((signal) => printScene(session, id, options, signal));
  if (isOk && id === finaleId && !options.json) {
    session.progress.update((before) => markFinaleSeen(session.outline, before));
    const lines = [
      ...suggestFirstOutage(),
      t('Move on: {command}', { command: 'npx course list' }),
    ];
    printText(addWorkspaceFlag(`\n${lines.join('\n')}\n`, options));
  }
  return isOk ? exitCode.success : exitCode.notPassed;
}

/** Returns whether the scene ended well. */
async function printScene(
  session: LearnerSession,
  id: string,
  options: SceneOptions,
  signal: AbortSignal,
): Promise<boolean> {
  let isOk = false;
  let picture: SceneEvent['picture'];
  for await (const rawEvent of playScene(session.workspace.dir, id, signal)) {
    const event = addAdvice(rawEvent, id);
    if (!options.json) await printEvent(event, picture, signal);
    // JSON output skips picture-only events. The next event with text includes the picture anyway.
    else if (event.kind !== 'picture') printData(`${escapeControlChars(JSON.stringify(event))}\n`);
    picture = event.picture ?? picture;
    isOk = event.kind === 'end' && event.ok;
  }
  if (!isOk) signal.throwIfAborted();
  return isOk;
}

/** Appends the grade command to the final event of a scene that ran on a simulated cluster. */
function addAdvice(event: SceneEvent, id: string): SceneEvent {
  if (event.kind !== 'end' || !event.outcome) return event;
  return {
    ...event,
    text: joinSentences([event.text, t('To see what fails: npx course grade {id}', { id })]),
  };
}

/**
 * Prints an event. A step's resulting picture (`lastPicture`) is drawn just before the next step or
 * the end.
 */
async function printEvent(
  event: SceneEvent,
  lastPicture: SceneEvent['picture'],
  signal: AbortSignal,
): Promise<void> {
  if (event.kind === 'picture') return;
  const { width, color } = getPageStyle();
  const isBreak = event.kind === 'step' || event.kind === 'end';
  const lines = [
    ...(isBreak ? [[]] : []),
    ...(isBreak && lastPicture ? [...drawPicture(lastPicture, width), []] : []),
    ...renderSceneEvent(event, width),
    ...(event.kind === 'step' ? event.commands.flatMap((each) => renderCommand(each, width)) : []),
  ];
  printColored(renderLines(lines, { color }));
  const shouldPause = event.kind === 'step' || event.kind === 'call';
  if (shouldPause && getTerminalInfo().interactive && !signal.aborted)
    await setTimeout(readingPauseMs);
}

function drawPicture(picture: NonNullable<SceneEvent['picture']>, columns: number): Line[] {
  const layout = { columns, rows: 24, screenReader: process.env.ACCESSIBLE === '1' };
  const lines = renderScenePicture({ ...picture, call: undefined }, layout);
  return lines.filter((row) => plainText(row).trim() !== '');
}

function findScene({ catalog, workspace }: LearnerSession, name: string): string {
  if (name === finaleId) return name;
  const { id, hasScene } = findExercise(catalog, name, workspace);
  if (hasScene) return id;
  const scenes = [...catalog.filter((each) => each.hasScene).map((each) => each.id), finaleId];
  throw new UsageError(
    t('{id} has no scene.', { id }),
    t('Available scenes: {scenes}.', { scenes: joinItems(scenes) }),
  );
}

async function findLastPassed(session: LearnerSession): Promise<string> {
  const state = await readCurrentProgress(session);
  const passedAt = (id: string) => exerciseProgress(state, id).firstPassedAt;
  const [last] = session.catalog
    .filter(({ id, hasScene }) => hasScene && passedAt(id) !== undefined)
    .sort((a, b) => passedAt(b.id)! - passedAt(a.id)!);
  if (last) return last.id;
  throw new UsageError(
    t("A scene shows your code in action, but you haven't passed an exercise that has one yet."),
    t('Specify an exercise, for example: npx course scene start/warm-up'),
  );
}

/** Watching the finale finishes that step, once the learner has tried every exercise before it. */
function markFinaleSeen(outline: Outline, progress: Progress): Progress {
  const step = listSteps(outline, progress).find(
    ({ kind, id }) =>
      kind === 'finale' ||
      (kind === 'exercise' && exerciseProgress(progress, id).status === 'none'),
  );
  return step?.kind === 'finale' ? finishFinale(progress, step.ending, Date.now()) : progress;
}
