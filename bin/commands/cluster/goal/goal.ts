import {
  clearGoals,
  type Goal,
  isStanding,
  loadRules,
  openGoalCluster,
  readGoals,
  setUpGoal,
  throwawayOf,
} from '../../../../cluster/index.ts';
import { courseRoot, courseVersion } from '../../../../grader/index.ts';
import {
  findWorkspace,
  formatCd,
  goalProgress,
  markGoalReached,
  noProgress,
  openProgress,
  type ProgressFile,
  revealGoalHint,
  tryFindWorkspace,
} from '../../../../learner/index.ts';
import { UsageError } from '../../../../platform/index.ts';
import { closestId } from '../../../../text/index.ts';
import { type ExitCode, exitCode } from '../../../exit-code.ts';
import { getPageStyle, printColored } from '../../../terminal.ts';
import { waitForInterrupt } from '../../grade-watch.ts';
import { type ClusterOptions, findWorkspaceRoot } from '../current-cluster.ts';
import { connectGoal } from './connect-goal.ts';
import { followGoal, lookForAMoment } from './follow-goal.ts';
import { goalList, nextText } from './goal-list.ts';
import { findLacking, requireNeeds } from './needs.ts';
import {
  clearedText,
  hintText,
  leftText,
  missingText,
  reachedText,
  solutionText,
  taskText,
  wrongTerminalText,
} from './wording.ts';

interface GoalOptions extends ClusterOptions {
  readonly hint?: boolean;
  readonly solution?: boolean;
  readonly check?: boolean;
  readonly wait?: boolean;
  readonly leave?: boolean;
  readonly domain?: string;
}

/** Lists the goals, sets one up and follows it, gives a hint, looks whether it is reached, or removes it. */
export async function goal(name: string | undefined, options: GoalOptions): Promise<ExitCode> {
  const goals = readGoals(courseRoot);
  const wanted = name === undefined ? undefined : findGoal(goals, name);
  if (options.leave) return leaveGoal(options);
  const flag = (['check', 'solution'] as const).find((each) => options[each]);
  if (!wanted && flag)
    throw new UsageError(
      `--${flag} needs the name of a goal.`,
      `For example: npx course cluster goal bakery --${flag}`,
    );
  if (!wanted) return listGoals(goals, options);
  if (options.solution) {
    print(solutionText(wanted));
    return exitCode.success;
  }
  const progress = openProgress(
    findWorkspace({ from: process.cwd(), flag: options.workspace, courseVersion }),
  );
  if (options.hint) {
    giveHint(wanted, progress);
    return exitCode.success;
  }
  const isReached = await (options.check ? checkGoal : playGoal)(wanted, progress, options);
  if (isReached === undefined) return exitCode.success;
  const isOver = isReached || !options.check;
  if (wanted.throwaway && isOver) await (await throwawayOf(findWorkspaceRoot(options))).remove();
  if (!isReached) return exitCode.notPassed;
  progress.update((before) => markGoalReached(before, wanted.name, Date.now()));
  const player = { progress: progress.read(), lacking: await findLacking(goals) };
  print(reachedText(wanted, nextText(goals, player, wanted)));
  return exitCode.success;
}

async function listGoals(
  goals: readonly Goal[],
  { workspace, domain }: GoalOptions,
): Promise<ExitCode> {
  const found = tryFindWorkspace({ from: process.cwd(), flag: workspace });
  const progress = found ? openProgress(found).read() : noProgress;
  const player = { progress, lacking: await findLacking(goals) };
  print(goalList(goals, player, getPageStyle(), domain?.toLowerCase()));
  return exitCode.success;
}

async function leaveGoal(options: ClusterOptions): Promise<ExitCode> {
  await tellTrouble(clearGoals(await connectGoal(options)));
  print(clearedText);
  return exitCode.success;
}

function findGoal(goals: readonly Goal[], name: string): Goal {
  const found = goals.find((each) => each.name === name);
  if (found) return found;
  const near = closestId(
    name,
    goals.map((each) => each.name),
  );
  throw new UsageError(
    `Unknown goal "${name}".`,
    `Did you mean ${near}? To list all goals, run \`npx course cluster goal\`.`,
  );
}

function giveHint(wanted: Goal, progress: ProgressFile): void {
  const seen = goalProgress(progress.read(), wanted.name).hints;
  const number = Math.min(seen + 1, wanted.hints.length);
  progress.update((before) => revealGoalHint(before, wanted.name, number));
  print(hintText(wanted, number));
}

/** Sets the goal up. Gives whether it was reached while this command stayed; undefined if it did not stay. */
async function playGoal(
  wanted: Goal,
  progress: ProgressFile,
  { wait = true, ...options }: GoalOptions,
): Promise<boolean | undefined> {
  await requireNeeds(wanted);
  const rules = await loadRules(wanted.name);
  const connection = await connectGoal(options);
  const cluster = await tellTrouble(setUpGoal(wanted, rules, connection, endOnInterrupt()));
  progress.update((before) => revealGoalHint(before, wanted.name, 0));
  const cd = formatCd(findWorkspaceRoot(options));
  print(taskText(wanted, wait, cd));
  if (!wait && wanted.throwaway) (await throwawayOf(findWorkspaceRoot(options))).detach();
  if (!wait) return undefined;
  const isReached = await followGoal(() => rules.check(cluster), {
    tellMissing: (missing, before) => print(missingText(missing, before)),
    wantsHint: () => giveHint(wanted, progress),
    missesShell: () => print(wrongTerminalText(cd)),
  });
  if (!isReached) print(leftText(wanted));
  return isReached;
}

/** A cluster whose parts do not work, or that is too small, is no mistake of the course. Throws UsageError. */
export async function tellTrouble<T>(wanted: Promise<T>): Promise<T> {
  try {
    return await wanted;
  } catch (error) {
    if (error instanceof UsageError) throw error;
    throw new UsageError(
      `This goal can't run on your cluster right now: ${(error as Error).message}`,
      'To check on your cluster, run `npx course cluster status`.',
    );
  }
}

/** Ctrl+C and kill give the set-up the time to remove what it has made. */
function endOnInterrupt(): AbortSignal {
  const setUp = new AbortController();
  const reason = new UsageError(
    "You interrupted the goal's setup.",
    'Everything it had created has been removed.',
  );
  void waitForInterrupt().then(() => setUp.abort(reason));
  return setUp.signal;
}

/** Looks whether the goal is reached. */
async function checkGoal(wanted: Goal, _: ProgressFile, options: GoalOptions): Promise<boolean> {
  const { name } = wanted;
  const { check } = await loadRules(name);
  const cluster = await openGoalCluster(name, await connectGoal(options));
  const throwaway = await throwawayOf(findWorkspaceRoot(options));
  // The control plane of a throwaway cluster can be too broken to answer.
  const isSetUp = (await throwaway.isRunning())
    ? throwaway.goal === name
    : !wanted.throwaway && (await tellTrouble(isStanding(cluster)));
  if (!isSetUp)
    throw new UsageError(
      `The "${name}" goal isn't set up on your cluster.`,
      `To start it, run: npx course cluster goal ${name}`,
    );
  const missing = await lookForAMoment(() => check(cluster));
  if (missing !== undefined) print(missingText(missing));
  return missing === undefined;
}

function print(text: string): void {
  printColored(text);
}
