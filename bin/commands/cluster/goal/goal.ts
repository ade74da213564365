import {
  clearGoals,
  type Goal,
  getThrowawayCluster,
  isGoalSetUp,
  loadRules,
  openGoalCluster,
  readGoals,
  runsLearnerFiles,
  setUpGoal,
} from '../../../../cluster/index.ts';
import { getGoalStage } from '../../../../content/index.ts';
import { courseRoot, courseVersion } from '../../../../grader/index.ts';
import {
  findWorkspace,
  followAssignment,
  formatCd,
  goalProgress,
  markGoalReached,
  noProgress,
  openProgress,
  type ProgressFile,
  readCourseOutline,
  revealGoalHint,
  tryFindWorkspace,
  type Workspace,
} from '../../../../learner/index.ts';
import { UsageError } from '../../../../platform/index.ts';
import { t } from '../../../../text/messages.ts';
import { getActiveLanguage } from '../../../choose-language.ts';
import { type ExitCode, exitCode } from '../../../exit-code.ts';
import { CancelledError, waitForAbort, withInterrupt } from '../../../interrupt.ts';
import { getPageStyle, printColored } from '../../../terminal.ts';
import {
  type ClusterOptions,
  findWorkspaceRoot,
  removeFinishedThrowaway,
} from '../current-cluster.ts';
import { connectGoal } from './connect-goal.ts';
import { readDebrief } from './debrief.ts';
import { findGoal } from './find-goal.ts';
import { followGoal } from './follow-goal.ts';
import { chooseGoalParts, findStage, resumeThrowaway } from './goal-cluster.ts';
import { GoalJudge } from './goal-judge.ts';
import { formatGoalList, type PlayerStatus, suggestNextGoal } from './goal-list.ts';
import { findMissingPrerequisites, requirePrerequisites } from './prerequisites.ts';
import {
  formatGoalHint,
  formatGoalReached,
  formatGoalTask,
  formatMissing,
  formatModelSolution,
  formatQuitMessage,
  formatStage,
  formatStartOver,
  formatWrongTerminal,
  renderMarkdown,
} from './wording.ts';

interface GoalOptions extends ClusterOptions {
  readonly hint?: boolean;
  readonly solution?: boolean;
  readonly check?: boolean;
  readonly wait?: boolean;
  readonly leave?: boolean;
  readonly references?: boolean;
  readonly domain?: string;
}

/** How a command left the goal. */
interface GoalResult {
  readonly isReached: boolean;
  readonly judge: GoalJudge;
}

/**
 * Depending on the flags, lists the goals, sets one up and tracks it, prints a hint, checks it or
 * removes it. A goal is a kubectl task to solve on the learner's live cluster. A `throwaway` goal
 * gets a temporary cluster instead, which is removed afterwards. It stays after a failed `--check`,
 * so that the learner can keep trying, and after an outage, so that they can look around.
 */
export async function goal(name: string | undefined, options: GoalOptions): Promise<ExitCode> {
  const language = getActiveLanguage();
  const goals = readGoals(courseRoot, language);
  const selected = name === undefined ? undefined : findGoal(goals, name, options);
  if (options.leave) return leaveGoal(options);
  const flag = (['check', 'solution'] as const).find((each) => options[each]);
  if (!selected && flag)
    throw new UsageError(
      t('--{flag} needs the name of a goal.', { flag }),
      t('For example: npx course cluster goal bakery --{flag}', { flag }),
    );
  if (!selected) return listGoals(goals, options, name);
  if (options.solution) {
    print(formatModelSolution(selected));
    return exitCode.success;
  }
  const workspace = findWorkspace({ from: process.cwd(), flag: options.workspace, courseVersion });
  const progress = openProgress(workspace);
  if (options.hint) {
    printNextHint(selected, progress, await findStage(selected, workspace.dir));
    return exitCode.success;
  }
  const result = await (options.check ? checkGoal : setUpAndTrackGoal)(selected, progress, options);
  if (result === undefined) return exitCode.success;
  const { isReached, judge } = result;
  // The debrief comes from the cluster, which may be deleted next.
  const debrief = isReached ? await readDebrief(selected, judge, workspace.dir) : undefined;
  const throwaway = await getThrowawayCluster(findWorkspaceRoot(options));
  // A terminal that's watching the goal needs the cluster to find out that it's reached.
  const isKept = throwaway.isWatchedElsewhere;
  const isSessionOver = isReached || !options.check;
  if (selected.throwaway && isSessionOver && !isKept) {
    if (!isReached) await throwaway.release();
    else if (selected.kind === 'outage') throwaway.detach();
    else await throwaway.remove();
  }
  if (!isReached) return exitCode.notPassed;
  progress.update((before) => markGoalReached(before, selected.name, Date.now()));
  const player = await readPlayer(goals, workspace);
  const next = suggestNextGoal(goals, player, selected);
  print(formatGoalReached(selected, player.progress, next, { debrief, isKept }));
  return exitCode.success;
}

async function readPlayer(
  goals: readonly Goal[],
  workspace: Workspace | null,
): Promise<PlayerStatus> {
  const lacking = findMissingPrerequisites(goals);
  if (!workspace) return { progress: noProgress, lacking };
  const { outline } = await followAssignment(await readCourseOutline(courseRoot), workspace.dir);
  return {
    progress: openProgress(workspace).read(),
    lacking,
    isAssigned: outline.assignment?.isActive,
  };
}

async function listGoals(
  goals: readonly Goal[],
  { workspace, domain }: GoalOptions,
  topic?: string,
): Promise<ExitCode> {
  const existingWorkspace = tryFindWorkspace({ from: process.cwd(), flag: workspace });
  const player = await readPlayer(goals, existingWorkspace);
  print(formatGoalList(goals, player, getPageStyle(), domain?.toLowerCase(), topic));
  return exitCode.success;
}

async function leaveGoal(options: ClusterOptions): Promise<ExitCode> {
  const removed = await withGoalErrors(clearGoals(await connectGoal(options)));
  const message =
    removed === 'throwaway'
      ? t("The goal's throwaway cluster has been deleted. Your own cluster hasn't changed.")
      : t('No goal is set up on your cluster now. Your own objects are still there.');
  print(`${message}\n`);
  return exitCode.success;
}

function printNextHint(selected: Goal, progress: ProgressFile, stage = 0): void {
  const { hints, hintOffset } = getGoalStage(selected, stage);
  const seen = Math.max(0, goalProgress(progress.read(), selected.name).hints - hintOffset);
  const number = Math.min(seen + 1, hints.length);
  progress.update((before) => revealGoalHint(before, selected.name, hintOffset + number));
  print(formatGoalHint(selected, number, stage));
}

/**
 * Sets up the goal and tracks it. Returns undefined with `--no-wait`.
 */
async function setUpAndTrackGoal(
  selected: Goal,
  progress: ProgressFile,
  { wait = true, ...options }: GoalOptions,
): Promise<GoalResult | undefined> {
  if (options.references && !selected.throwaway)
    throw new UsageError(
      t("This goal runs on your own cluster, so --references doesn't apply."),
      t('Stop your cluster, then run: npx course cluster up --references'),
    );
  requirePrerequisites(selected);
  const rules = await loadRules(selected.name);
  const connection = await connectGoal(options);
  if (rules.laterStages) print(`${t('Setting up the goal. This can take a minute …')}\n\n`);
  const own = await chooseGoalParts(selected, options);
  const onProgress = (text: string) => print(renderMarkdown(text));
  const cluster = await withGoalErrors(
    withInterrupt((signal) => setUpGoal(selected, rules, connection, { signal, own, onProgress })),
  );
  progress.update((before) => revealGoalHint(before, selected.name, 0));
  const cd = formatCd(findWorkspaceRoot(options));
  print(formatGoalTask(selected, wait, cd));
  if (!wait && selected.throwaway) (await getThrowawayCluster(findWorkspaceRoot(options))).detach();
  if (!wait) return undefined;
  const judge = await GoalJudge.open(cluster, selected, rules);
  let shownStage = 0;
  const checkAndShowStage = async (): Promise<string | undefined> => {
    const missing = await judge.check();
    if (judge.stage !== shownStage) print(formatStage(selected, judge.stage));
    shownStage = judge.stage;
    return missing;
  };
  const isReached = await withInterrupt((signal) =>
    followGoal(
      checkAndShowStage,
      {
        onMissing: (missing, before) => print(formatMissing(missing, before)),
        onHint: () => printNextHint(selected, progress, shownStage),
        onCommand: () => print(formatWrongTerminal(cd)),
      },
      signal,
    ).finally(() => judge.stop()),
  );
  const isResumable = selected.throwaway === true && runsLearnerFiles(rules);
  if (!isReached) print(formatQuitMessage(selected, isResumable));
  return { isReached, judge };
}

/**
 * Rethrows any failure as a UsageError, because a cluster that is too small or runs broken learner
 * code isn't a bug in the course.
 */
export async function withGoalErrors<T>(operation: Promise<T>): Promise<T> {
  try {
    return await operation;
  } catch (error) {
    if (error instanceof UsageError) throw error;
    if (error instanceof CancelledError)
      throw new UsageError(
        t("You interrupted the goal's setup."),
        t('Everything it had created has been removed.'),
      );
    throw new UsageError(
      t("This goal can't run on your cluster right now: {reason}", {
        reason: (error as Error).message,
      }),
      t('To check on your cluster, run `npx course cluster status`.'),
    );
  }
}

/** Checks whether the goal is reached, and prints what's missing if it isn't. */
async function checkGoal(
  selected: Goal,
  _: ProgressFile,
  options: GoalOptions,
): Promise<GoalResult> {
  const { name } = selected;
  const rules = await loadRules(name);
  if (!selected.throwaway) await removeFinishedThrowaway(options);
  const throwaway = await getThrowawayCluster(findWorkspaceRoot(options));
  const isResumed = await resumeThrowaway(selected, options);
  if (isResumed) throwaway.detach();
  const cluster = await openGoalCluster(name, await connectGoal(options));
  // A throwaway cluster's control plane may be too broken to respond, so don't query it.
  const isSetUp = (await throwaway.isRunning())
    ? throwaway.goal === name
    : !selected.throwaway && (await withGoalErrors(isGoalSetUp(cluster)));
  if (!isSetUp)
    throw new UsageError(
      t('The "{name}" goal isn\'t set up on your cluster.', { name }),
      rules.isLostInRestart
        ? t(
            'A restart of the cluster undoes its setup. To start it, run: npx course cluster goal {name}',
            { name },
          )
        : t('To start it, run: npx course cluster goal {name}', { name }),
    );
  const judge = await GoalJudge.open(cluster, selected, rules);
  if (isResumed) {
    // A check restarts the recording of calls. Its result isn't worth showing while the Pods start.
    await judge.check();
    await judge.stop();
    print(formatGoalTask(selected, false, formatCd(findWorkspaceRoot(options)), judge.stage));
    return { isReached: false, judge };
  }
  const onProgress = (text: string, before: string) => print(formatMissing(text, before));
  const missing = rules.laterStages
    ? await withInterrupt((signal) => judge.checkOnRequest(onProgress, waitForAbort(signal)))
    : await judge.checkOnRequest(onProgress);
  if (missing === undefined) return { isReached: true, judge };
  if (rules.laterStages) print(formatStage(selected, judge.stage));
  print(formatMissing(missing) + formatStartOver(name));
  return { isReached: false, judge };
}

function print(text: string): void {
  printColored(text);
}
