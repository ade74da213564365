// One sitting with a goal at the command line.
import {
  type GoalRecord,
  type GoalStatus,
  getPendingStage,
  isBetweenStages,
  isBusy,
} from '../../../../cluster/index.ts';
import { getGoalStage, hasStages } from '../../../../content/index.ts';
import { formatCd, goalProgress, revealGoalHint } from '../../../../learner/index.ts';
import { UsageError } from '../../../../platform/index.ts';
import { t } from '../../../../text/messages.ts';
import { waitForAbort, withInterrupt } from '../../../interrupt.ts';
import { printColored as print } from '../../../terminal.ts';
import { type ClusterOptions, requireUpToDateCluster } from '../current-cluster.ts';
import { checkOnRequest } from './check-on-request.ts';
import { reopenDebrief } from './debrief-file.ts';
import { FileAdvisor } from './file-advisor.ts';
import { followGoal } from './follow-goal.ts';
import {
  detachGoal,
  type Entry,
  enterGoal,
  ownsCluster,
  quitGoal,
  stopIfUnusable,
} from './goal-commands.ts';
import { withGoalErrors } from './goal-errors.ts';
import { getRunningGoal, type LiveGoal } from './open-goal.ts';
import { describeStatus } from './stage-wording.ts';
import {
  describeStoppedGoal,
  formatGoalHint,
  formatGoalTask,
  formatMissing,
  formatQuitMessage,
  formatStage,
  formatStartOver,
  formatWrongTerminal,
  renderMarkdown,
} from './wording.ts';

/** Gets into the goal, and prints the current stage's task once that stage is set up. */
export async function showTask(live: LiveGoal, entry: Entry, isWatching: boolean): Promise<void> {
  await setUpStage(live, entry);
  const cd = formatCd(live.host.workspace);
  print(formatGoalTask(getRunningGoal(live), isWatching, cd, live.read()?.index));
}

/** Gets into the goal, and resolves once the current stage is set up. */
export async function setUpStage(live: LiveGoal, entry: Entry): Promise<void> {
  const onProgress = (text: string) => print(renderMarkdown(text));
  await withInterrupt(async (signal) => {
    await enterGoal(live, entry, { signal, onProgress }).catch((error: Error) => {
      throw signal.aborted ? signal.reason : error;
    });
    while (!signal.aborted && isDue(live.read())) {
      await live.check();
      await live.host.cluster.connection.pause();
    }
    if (signal.aborted) await live.interrupt();
    // Starting a cluster can't be aborted, but it stops again when this process exits.
    signal.throwIfAborted();
  });
}

function isDue(record: GoalRecord | undefined): boolean {
  return record !== undefined && isBetweenStages(record) && isBusy(record);
}

/** Tracks the goal until it's reached (true) or the learner quits (false). */
export async function trackGoal(live: LiveGoal): Promise<boolean> {
  const printer = createStatusPrinter(live);
  const printNotes = createNotePrinter(live);
  let status: GoalStatus | undefined;
  let shownStage = live.read()?.index;
  const check = async (): Promise<string | undefined> => {
    // These belong to the previous check, whose status has been printed by now.
    await printNotes(status);
    status = await live.check();
    if (status.state === 'over' || isBetweenStages(status)) return describeStatus(status);
    if (status.index !== shownStage) printer.printStage(status);
    shownStage = status.index;
    return describeStatus(status);
  };
  const listener = {
    onMissing: () => printer.printStatus(status!),
    onHint: () => printNextHint(live, status),
    onCommand: () => print(formatWrongTerminal(formatCd(live.host.workspace))),
  };
  const isReached = await withInterrupt((signal) =>
    followGoal(check, listener, signal).finally(() => live.interrupt()),
  );
  if (isReached) return true;
  const record = live.read();
  if (record)
    print(
      ownsCluster(live)
        ? `\n${describeStoppedGoal(live.goal, record)}\n`
        : formatQuitMessage(live.goal),
    );
  await quitGoal(live);
  return false;
}

/** Checks the goal once, and prints what's missing. Returns whether it's reached. */
export async function checkGoal(live: LiveGoal, options: ClusterOptions): Promise<boolean> {
  const { throwaway } = live.host;
  if (!throwaway) await requireUpToDateCluster(options);
  if (!(await withGoalErrors(live.find()))) throw await createNotSetUpError(live);
  await stopIfUnusable(live);
  const printNotes = createNotePrinter(live);
  if (throwaway && !(await throwaway.isRunning())) {
    await showTask(live, { command: 'continue', losses: [] }, false);
    // A check restarts the recording of calls. Its result isn't worth showing while the Pods start.
    await printNotes(await live.check());
    await detachGoal(live);
    return false;
  }
  const printer = createStatusPrinter(live);
  const previous = live.read();
  const status = hasStages(live.goal)
    ? await testStage(live, printer.printStatus)
    : await checkOnRequest(live, printer.printStatus);
  if (status.state === 'over') return true;
  if (hasStages(live.goal) && !isBetweenStages(status))
    printer.printStage(status, previous?.index === status.index);
  printer.printStatus(status);
  print(formatStartOver(getRunningGoal(live), status.index));
  await printNotes(status);
  return false;
}

/** Checks the current stage, and runs its test. Rejects if the learner interrupts it. */
export function testStage(
  live: LiveGoal,
  onProgress: (status: GoalStatus) => void,
): Promise<GoalStatus> {
  return withInterrupt(async (signal) => {
    const status = await checkOnRequest(live, onProgress, waitForAbort(signal));
    if (status.state !== 'over') signal.throwIfAborted();
    return status;
  });
}

export function printNextHint(
  { goal, host: { progress } }: LiveGoal,
  record: GoalRecord | undefined,
): void {
  if (record && isBetweenStages(record)) {
    const text = t(
      "There's no hint yet, because stage {number} isn't set up. To try setting it up, run `npx course cluster goal {name} --check`.",
      { number: getPendingStage(record) + 1, name: goal.name },
    );
    print(`\n${renderMarkdown(text)}\n`);
    return;
  }
  const { hints, hintOffset } = getGoalStage(goal, record?.index ?? 0);
  const seen = Math.max(0, goalProgress(progress.read(), goal.name).hints - hintOffset);
  const number = Math.min(seen + 1, hints.length);
  progress.update((before) => revealGoalHint(before, goal.name, hintOffset + number));
  print(formatGoalHint(goal, number, record?.index));
}

/** Returns a function that prints the notes about the learner's files, each once per stage. */
export function createNotePrinter(live: LiveGoal): (status?: GoalStatus) => Promise<void> {
  const command = `npx course cluster goal ${live.goal.name} --restart-stage`;
  const advisor = new FileAdvisor(live, {
    withReferences: () => t('run `{command}`', { command: `${command} --references` }),
    withOwnFiles: () => t('run `{command}`', { command }),
  });
  let shown: readonly string[] = [];
  let offeredStage: number | undefined;
  return async (status = live.read()) => {
    if (!status) return;
    const { references, offer } = await advisor.read(status);
    const notes = references.filter((note) => !shown.includes(note));
    if (status.state !== 'trial') shown = references;
    if (offer && offeredStage !== getPendingStage(status)) notes.push(offer);
    if (offer) offeredStage = getPendingStage(status);
    if (notes.length > 0) print(`\n${renderMarkdown(notes.join('\n\n'))}\n`);
  };
}

/** A status and the next task can both say that a stage is complete, but only the first should. */
export function createStatusPrinter({ goal }: LiveGoal) {
  let isAnnounced = false;
  let before = '';
  return {
    printStatus(status: GoalStatus): void {
      const text = describeStatus(status)!;
      print(formatMissing(text, before));
      isAnnounced = isBetweenStages(status);
      before = text;
    },
    /** For a stage that `hadBegun` already, the previous one's ✓ would look like a new success. */
    printStage({ index }: GoalStatus, hadBegun = false): void {
      print(formatStage(goal, index, isAnnounced || hadBegun));
      before = '';
    },
  };
}

async function createNotSetUpError({ goal, rules, host }: LiveGoal): Promise<UsageError> {
  const { name } = goal;
  const start = rules.isLostInRestart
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
    (await reopenDebrief(goal, host.workspace)) ? `${start}\n${reopen}` : start,
  );
}
