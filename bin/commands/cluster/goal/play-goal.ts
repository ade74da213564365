// One sitting with a goal at the command line.
import { loadRules } from '../../../../cluster/index.ts';
import { getGoalStage, hasStages } from '../../../../content/index.ts';
import {
  formatCd,
  goalProgress,
  type ProgressFile,
  revealGoalHint,
} from '../../../../learner/index.ts';
import { UsageError } from '../../../../platform/index.ts';
import { t } from '../../../../text/messages.ts';
import { waitForAbort, withInterrupt } from '../../../interrupt.ts';
import { printColored as print } from '../../../terminal.ts';
import { reopenDebrief } from './debrief-file.ts';
import { FileAdvisor } from './file-advisor.ts';
import { followGoal } from './follow-goal.ts';
import type { GoalJudge } from './goal-judge.ts';
import type { GoalRun, SetUpControls } from './goal-run.ts';
import { confirmLosses, isInTerminal } from './kept-goal.ts';
import {
  formatGoalHint,
  formatGoalTask,
  formatMissing,
  formatQuitMessage,
  formatStage,
  formatStartOver,
  formatWrongTerminal,
  renderMarkdown,
} from './wording.ts';

export interface PlayOptions {
  readonly wait?: boolean;
  readonly restart?: boolean;
  readonly restartStage?: boolean;
}

/**
 * Continues a goal with stages, or sets a goal up. Returns false if the learner would rather keep
 * another goal.
 */
export async function beginGoal(
  run: GoalRun,
  progress: ProgressFile,
  { wait = true, restart, restartStage }: PlayOptions,
): Promise<boolean> {
  if (hasStages(run.goal) && wait && isInTerminal() && !restart && !restartStage) {
    if ((await run.findStage()) !== undefined)
      print(`${t('Continuing where you left off. To start over, add --restart.')}\n\n`);
    if (await withControls((controls) => run.resume(controls))) return true;
  }
  if (!(await confirmLosses(await run.findLosses()))) return false;
  if (hasStages(run.goal) && !restartStage)
    print(`${t('Setting up the goal. This can take a minute …')}\n\n`);
  await withControls((controls) =>
    restartStage ? run.restartStage(controls) : run.setUp(controls),
  );
  if (!restartStage) progress.update((before) => revealGoalHint(before, run.goal.name, 0));
  return true;
}

/** Prints the current stage's task, once that stage is set up. */
export async function showTask(run: GoalRun, isWatching: boolean): Promise<GoalJudge> {
  const judge = await run.openJudge();
  await withInterrupt(async (signal) => {
    await run.enterStage(judge, signal);
    if (signal.aborted) await judge.stop();
    signal.throwIfAborted();
  });
  print(formatGoalTask(run.goal, isWatching, formatCd(run.workspace), judge.stage));
  return judge;
}

/** Tracks the goal until it's reached (true) or the learner quits (false). */
export async function trackGoal(
  run: GoalRun,
  judge: GoalJudge,
  progress: ProgressFile,
): Promise<boolean> {
  const { goal } = run;
  const status = createStatusPrinter(run, judge);
  let shownStage = judge.stage;
  const printNotes = createNotePrinter(run, judge, progress);
  const checkAndShowStage = async (): Promise<string | undefined> => {
    // These belong to the previous check, whose status has been printed by now.
    await printNotes();
    const missing = await judge.check();
    if (missing === undefined || judge.isBetweenStages) return missing;
    if (judge.stage !== shownStage) status.printStage();
    shownStage = judge.stage;
    return missing;
  };
  const listener = {
    onMissing: status.printMissing,
    onHint: () => printNextHint(run, progress, shownStage),
    onCommand: () => print(formatWrongTerminal(formatCd(run.workspace))),
  };
  const isReached = await withInterrupt((signal) =>
    followGoal(checkAndShowStage, listener, signal).finally(() => judge.stop()),
  );
  if (isReached) return true;
  print(formatQuitMessage(goal, judge.stage > 0 || judge.isBetweenStages));
  await run.quit();
  return false;
}

/** Checks the goal once, and prints what's missing. Returns its judge only if it's reached. */
export async function checkGoal(
  run: GoalRun,
  progress: ProgressFile,
): Promise<GoalJudge | undefined> {
  const { goal } = run;
  await run.stopIfUnusable();
  if (await run.isSuspended()) {
    await withControls((controls) => run.resume(controls));
    const judge = await showTask(run, false);
    // A check restarts the recording of calls. Its result isn't worth showing while the Pods start.
    await judge.check();
    await createNotePrinter(run, judge, progress)();
    await run.detach();
    return undefined;
  }
  if (!(await run.isReady())) throw await createNotSetUpError(run);
  const judge = await run.openJudge();
  const status = createStatusPrinter(run, judge);
  const missing = hasStages(goal)
    ? await withInterrupt((signal) =>
        judge.checkOnRequest(status.printMissing, waitForAbort(signal)),
      )
    : await judge.checkOnRequest(status.printMissing);
  if (missing === undefined) return judge;
  if (hasStages(goal) && !judge.isBetweenStages) status.printStage();
  print(formatMissing(missing, judge.isBetweenStages ? status.getLatest() : ''));
  print(formatStartOver(goal, judge.stage));
  await createNotePrinter(run, judge, progress)();
  return undefined;
}

export function printNextHint({ goal }: GoalRun, progress: ProgressFile, stage = 0): void {
  const { hints, hintOffset } = getGoalStage(goal, stage);
  const seen = Math.max(0, goalProgress(progress.read(), goal.name).hints - hintOffset);
  const number = Math.min(seen + 1, hints.length);
  progress.update((before) => revealGoalHint(before, goal.name, hintOffset + number));
  print(formatGoalHint(goal, number, stage));
}

/** Returns a function that prints the notes about the learner's files, each once per stage. */
export function createNotePrinter(
  run: GoalRun,
  judge: GoalJudge,
  progress: ProgressFile,
): () => Promise<void> {
  const command = `npx course cluster goal ${run.goal.name} --restart-stage`;
  const advisor = new FileAdvisor(run, judge, progress, {
    withReferences: () => t('run `{command}`', { command: `${command} --references` }),
    withOwnFiles: () => t('run `{command}`', { command }),
  });
  let shown: readonly string[] = [];
  let offeredStage: number | undefined;
  return async () => {
    const { references, offer } = await advisor.read();
    const notes = references.filter((note) => !shown.includes(note));
    if (!judge.isBusy || judge.isBetweenStages) shown = references;
    if (offer && offeredStage !== judge.pendingStage) notes.push(offer);
    if (offer) offeredStage = judge.pendingStage;
    if (notes.length > 0) print(`\n${renderMarkdown(notes.join('\n\n'))}\n`);
  };
}

/** A status and the next task can both say that a stage is complete, but only the first should. */
function createStatusPrinter({ goal }: GoalRun, judge: GoalJudge) {
  let isAnnounced = false;
  let latest = '';
  return {
    getLatest: () => latest,
    printMissing(missing: string, before: string): void {
      isAnnounced = judge.isBetweenStages;
      latest = missing;
      print(formatMissing(missing, before));
    },
    printStage: () => print(formatStage(goal, judge.stage, isAnnounced)),
  };
}

function withControls<T>(operation: (controls: SetUpControls) => Promise<T>): Promise<T> {
  const onProgress = (text: string) => print(renderMarkdown(text));
  return withInterrupt(async (signal) => {
    const result = await operation({ signal, onProgress });
    // Starting a cluster can't be aborted, but it stops again when this process exits.
    signal.throwIfAborted();
    return result;
  });
}

async function createNotSetUpError({ goal, workspace }: GoalRun): Promise<UsageError> {
  const { name } = goal;
  const start = (await loadRules(name)).isLostInRestart
    ? t(
        'A restart of the cluster undoes its setup. To start it, run: npx course cluster goal {name}',
        { name },
      )
    : t('To start it, run: npx course cluster goal {name}', { name });
  const reopen = t('To read its debrief again: npx course cluster goal {name} --solution', {
    name,
  });
  return new UsageError(
    t('The "{name}" goal isn\'t set up on your cluster.', { name }),
    (await reopenDebrief(goal, workspace)) ? `${start}\n${reopen}` : start,
  );
}
