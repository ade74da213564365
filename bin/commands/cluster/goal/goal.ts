import {
  clearGoals,
  findCluster,
  type Goal,
  getThrowawayCluster,
  migrateOwnClusterGoal,
  openStageFiles,
  readGoals,
} from '../../../../cluster/index.ts';
import { hasStages } from '../../../../content/index.ts';
import { courseRoot, courseVersion } from '../../../../grader/index.ts';
import {
  findWorkspace,
  followAssignment,
  markGoalReached,
  noProgress,
  openProgress,
  readCourseOutline,
  revealGoalHint,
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
import { checkProject } from './check-project.ts';
import { connectOwnCluster } from './connect-goal.ts';
import { reopenDebrief } from './debrief-file.ts';
import { findGoal } from './find-goal.ts';
import {
  chooseEntry,
  detachGoal,
  type EntryFlags,
  followEnding,
  quitGoal,
} from './goal-commands.ts';
import { withGoalErrors } from './goal-errors.ts';
import { formatGoalList, type PlayerStatus, suggestNextGoal } from './goal-list.ts';
import { confirmLosses, findLosses, listGoalsInProgress } from './goals-in-progress.ts';
import { getRunningGoal, type LiveGoal, openGoal } from './open-goal.ts';
import { checkGoal, createNotePrinter, printNextHint, showTask, trackGoal } from './play-goal.ts';
import { findMissingPrerequisites } from './prerequisites.ts';
import { formatGoalReached, formatModelSolution, renderMarkdown } from './wording.ts';

interface GoalOptions extends EntryFlags {
  readonly wait?: boolean;
  readonly hint?: boolean;
  readonly solution?: boolean;
  readonly check?: boolean;
  readonly leave?: boolean;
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
  const live = await openGoal(selected, options);
  if (options.hint) return showHint(live);
  if (options.check && !selected.throwaway) await removeFinishedThrowaway(options);
  await withGoalErrors(migrateOwnClusterGoal(live));
  if (options.check && live.rules.hasProject?.(workspace.dir)) {
    const code = await checkProject(live, options);
    return code === exitCode.success ? finishGoal(live, goals, workspace) : code;
  }
  if (!options.check && !(await enter(live, options))) return exitCode.notPassed;
  if (!options.check && options.wait === false) return exitCode.success;
  const isReached = await (options.check ? checkGoal(live, options) : trackGoal(live));
  return isReached ? finishGoal(live, goals, workspace) : exitCode.notPassed;
}

/** Without a name, `--hint` means the goal that's in progress. */
async function selectGoal(
  goals: readonly Goal[],
  name: string | undefined,
  options: GoalOptions,
): Promise<Goal | undefined> {
  if (name !== undefined) return findGoal(goals, name, options);
  if (!options.hint) return undefined;
  const workspace = tryFindWorkspace({ from: process.cwd(), flag: options.workspace });
  const [record] = workspace ? await listGoalsInProgress(workspace.dir) : [];
  const current = goals.find((each) => each.name === record?.goal);
  if (current) return current;
  throw new UsageError(
    t('No goal is in progress, so --hint needs the name of one.'),
    t('For example: npx course cluster goal bakery --{flag}', { flag: 'hint' }),
  );
}

/** A hint doesn't need a running cluster. */
async function showHint(live: LiveGoal): Promise<ExitCode> {
  const record = live.read();
  printNextHint(live, record);
  if (record) await createNotePrinter(live)({ ...record, missing: '' });
  return exitCode.success;
}

/** Returns false if the learner would rather keep another goal. */
async function enter(live: LiveGoal, options: GoalOptions): Promise<boolean> {
  const { wait = true } = options;
  const entry = await chooseEntry(live, options);
  if (!(await confirmLosses(entry.losses))) return false;
  if (entry.command === 'continue')
    print(`${t('Continuing where you left off. To start over, add --restart.')}\n\n`);
  if (entry.command === 'start' && hasStages(live.goal))
    print(`${t('Setting up the goal. This can take a minute …')}\n\n`);
  await showTask(live, entry, wait);
  if (entry.command === 'start')
    live.host.progress.update((before) => revealGoalHint(before, live.goal.name, 0));
  await followEnding(live);
  if (wait) return true;
  await createNotePrinter(live)();
  await detachGoal(live);
  return true;
}

/** An outage's cluster stays, so that the learner can look around. */
async function finishGoal(
  live: LiveGoal,
  goals: readonly Goal[],
  workspace: Workspace,
): Promise<ExitCode> {
  const reached = getRunningGoal(live);
  const isKept = live.host.throwaway?.isWatchedElsewhere ?? false;
  const debrief = await reopenDebrief(reached, workspace.dir);
  live.host.progress.update((before) => markGoalReached(before, reached.name, Date.now()));
  await (reached.kind === 'outage' ? detachGoal(live) : quitGoal(live));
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
    inProgress: await listGoalsInProgress(workspace.dir),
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

/**
 * Removes the named goal. If that isn't set up, it removes any throwaway cluster or else whatever
 * goals have left on the learner's own, but asks first if they named one.
 */
async function leaveGoal(named: Goal | undefined, options: ClusterOptions): Promise<ExitCode> {
  const workspace = findWorkspaceRoot(options);
  const throwaway = await getThrowawayCluster(workspace);
  const ownRecord = (await openStageFiles(workspace)).read('stage');
  // A running cluster may have a goal's objects without a record, so it's always cleared.
  if (!throwaway.goal && !ownRecord && !(await findCluster(workspace))) {
    print(`${t("No goal is in progress, so there's nothing to leave.")}\n`);
    return exitCode.success;
  }
  const live = named && (await openGoal(named, options));
  const isThrowaway = Boolean(live?.read() ? live.host.throwaway : throwaway.goal);
  if (live?.read()) await withGoalErrors(live.send('leave'));
  else {
    const losses = named ? await findLosses([isThrowaway ? throwaway.root : workspace]) : [];
    if (!(await confirmLosses(losses))) return exitCode.notPassed;
    if (isThrowaway) await throwaway.remove();
    else await withGoalErrors(clearGoals(await connectOwnCluster(options)));
  }
  const message = isThrowaway
    ? t("The goal's throwaway cluster has been deleted. Your own cluster hasn't changed.")
    : t('No goal is set up on your cluster now. Your own objects are still there.');
  print(`${message}\n`);
  return exitCode.success;
}
