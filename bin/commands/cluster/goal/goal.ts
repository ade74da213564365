import {
  clearGoals,
  type Goal,
  getThrowawayCluster,
  readGoals,
} from '../../../../cluster/index.ts';
import { courseRoot, courseVersion } from '../../../../grader/index.ts';
import {
  findWorkspace,
  followAssignment,
  markGoalReached,
  noProgress,
  openProgress,
  readCourseOutline,
  tryFindWorkspace,
  type Workspace,
} from '../../../../learner/index.ts';
import { UsageError } from '../../../../platform/index.ts';
import { t } from '../../../../text/messages.ts';
import { getActiveLanguage } from '../../../choose-language.ts';
import { type ExitCode, exitCode } from '../../../exit-code.ts';
import { getPageStyle, printColored as print } from '../../../terminal.ts';
import {
  type ClusterOptions,
  findWorkspaceRoot,
  removeFinishedThrowaway,
} from '../current-cluster.ts';
import { connectGoal } from './connect-goal.ts';
import { reopenDebrief } from './debrief-file.ts';
import { findGoal } from './find-goal.ts';
import { withGoalErrors } from './goal-errors.ts';
import type { GoalJudge } from './goal-judge.ts';
import { formatGoalList, type PlayerStatus, suggestNextGoal } from './goal-list.ts';
import { GoalRun } from './goal-run.ts';
import { confirmLosses, findCurrentGoal, findKeptStages } from './kept-goal.ts';
import {
  beginGoal,
  checkGoal,
  createNotePrinter,
  type PlayOptions,
  printNextHint,
  showTask,
  trackGoal,
} from './play-goal.ts';
import { findMissingPrerequisites } from './prerequisites.ts';
import { formatGoalReached, formatModelSolution, renderMarkdown } from './wording.ts';

interface GoalOptions extends ClusterOptions, PlayOptions {
  readonly hint?: boolean;
  readonly solution?: boolean;
  readonly check?: boolean;
  readonly leave?: boolean;
  readonly references?: boolean;
  readonly domain?: string;
}

/** The options that need a goal's name, with their flags. */
const namedFlags = [
  ['check', 'check'],
  ['solution', 'solution'],
  ['restart', 'restart'],
  ['restartStage', 'restart-stage'],
] as const;

/**
 * Depending on the flags, lists the goals, plays one, prints a hint, checks it or removes it. A goal
 * is a kubectl task to solve on a live cluster.
 */
export async function goal(name: string | undefined, options: GoalOptions): Promise<ExitCode> {
  const goals = readGoals(courseRoot, getActiveLanguage());
  const selected = await selectGoal(goals, name, options);
  if (options.leave) return leaveGoal(selected, options);
  const flag = namedFlags.find(([option]) => options[option])?.[1];
  if (!selected && flag)
    throw new UsageError(
      t('--{flag} needs the name of a goal.', { flag }),
      t('For example: npx course cluster goal bakery --{flag}', { flag }),
    );
  if (!selected) return listGoals(goals, options, name);
  if (options.solution) return showSolution(selected, options);
  const workspace = findWorkspace({ from: process.cwd(), flag: options.workspace, courseVersion });
  const progress = openProgress(workspace);
  const run = await GoalRun.open(selected, options);
  if (options.hint) {
    printNextHint(run, progress, await run.findStage());
    // A hint doesn't need a running cluster.
    if (await run.isReady().catch(() => false))
      await createNotePrinter(run, await run.openJudge(), progress)();
    return exitCode.success;
  }
  if (options.check) {
    if (!selected.throwaway) await removeFinishedThrowaway(options);
    const judge = await checkGoal(run, progress);
    return judge ? finishGoal(run, judge, goals, workspace) : exitCode.notPassed;
  }
  if (!(await beginGoal(run, progress, options))) return exitCode.notPassed;
  const { wait = true } = options;
  if (wait) run.attach();
  const judge = await showTask(run, wait);
  if (!wait) {
    await createNotePrinter(run, judge, progress)();
    await run.detach();
    return exitCode.success;
  }
  const isReached = await trackGoal(run, judge, progress);
  return isReached ? finishGoal(run, judge, goals, workspace) : exitCode.notPassed;
}

/** Without a name, `--hint` means the goal that's set up. */
async function selectGoal(
  goals: readonly Goal[],
  name: string | undefined,
  options: GoalOptions,
): Promise<Goal | undefined> {
  if (name !== undefined) return findGoal(goals, name, options);
  const workspace =
    options.hint && tryFindWorkspace({ from: process.cwd(), flag: options.workspace });
  return workspace ? findCurrentGoal(goals, workspace.dir) : undefined;
}

/** An outage's cluster stays, so that the learner can look around. */
async function finishGoal(
  run: GoalRun,
  judge: GoalJudge,
  goals: readonly Goal[],
  workspace: Workspace,
): Promise<ExitCode> {
  const { goal: reached, isWatchedElsewhere: isKept } = run;
  const debrief = await run.readDebrief(judge);
  openProgress(workspace).update((before) => markGoalReached(before, reached.name, Date.now()));
  await (reached.kind === 'outage' ? run.detach() : run.quit());
  const player = await readPlayer(goals, workspace);
  const next = suggestNextGoal(goals, player, reached);
  print(formatGoalReached(reached, player.progress, next, { debrief, isKept }));
  return exitCode.success;
}

async function showSolution(selected: Goal, options: ClusterOptions): Promise<ExitCode> {
  const workspace = tryFindWorkspace({ from: process.cwd(), flag: options.workspace });
  const debrief = workspace && (await reopenDebrief(selected, workspace.dir));
  const paragraphs = [debrief, `## ${t('What happened')}`, selected.explanation];
  if (debrief) print(`\n${renderMarkdown(paragraphs.join('\n\n'))}`);
  print(formatModelSolution(selected));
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
  const existingWorkspace = tryFindWorkspace({
    from: process.cwd(),
    flag: workspace,
    toRead: true,
  });
  const player = await readPlayer(goals, existingWorkspace);
  print(formatGoalList(goals, player, getPageStyle(), domain?.toLowerCase(), topic));
  return exitCode.success;
}

/** Removes whichever goal is set up, so it asks first if the learner named a different one. */
async function leaveGoal(named: Goal | undefined, options: ClusterOptions): Promise<ExitCode> {
  const workspace = findWorkspaceRoot(options);
  const throwaway = await getThrowawayCluster(workspace);
  const kept = await findKeptStages([throwaway.goal ? throwaway.root : workspace]);
  const losses = kept.filter((each) => named && each.goal !== named.name);
  if (!(await confirmLosses(losses))) return exitCode.notPassed;
  const removed = await withGoalErrors(clearGoals(await connectGoal(options)));
  const message =
    removed === 'throwaway'
      ? t("The goal's throwaway cluster has been deleted. Your own cluster hasn't changed.")
      : t('No goal is set up on your cluster now. Your own objects are still there.');
  print(`${message}\n`);
  return exitCode.success;
}
