import { randomInt } from 'node:crypto';
import { setTimeout } from 'node:timers/promises';
import { type Goal, readGoals } from '../../../../cluster/index.ts';
import { courseRoot, courseVersion } from '../../../../grader/index.ts';
import {
  findWorkspace,
  formatCd,
  markGoalReached,
  openProgress,
} from '../../../../learner/index.ts';
import { getActiveLanguage } from '../../../choose-language.ts';
import { type ExitCode, exitCode } from '../../../exit-code.ts';
import { withInterrupt } from '../../../interrupt.ts';
import { printColored } from '../../../terminal.ts';
import { addWorkspaceFlag } from '../../workspace-flag.ts';
import { askBeforeDrill, type ConsentOptions } from '../consent.ts';
import { type ClusterOptions, requireUpToDateCluster } from '../current-cluster.ts';
import { GoalRun } from '../goal/goal-run.ts';
import { confirmLosses } from '../goal/kept-goal.ts';
import { findMissingPrerequisites } from '../goal/prerequisites.ts';
import type { DrillRequest, Round } from './drill-state.ts';
import { planDrill } from './plan-drill.ts';
import { type ActiveGoal, playDrill } from './play-drill.ts';
import { openPlayer } from './player.ts';
import { formatDrillIntro, formatDrillResult, formatRepeatCommand } from './wording.ts';

interface DrillOptions extends ConsentOptions, Omit<DrillRequest, 'seed'> {
  readonly seed?: number;
}

/** Uses a monotonic clock, so that changing the system time doesn't affect the drill. */
const pace = { now: () => performance.now(), pause: () => setTimeout(250) };

/** Runs a timed series of goals and prints the results by exam domain. */
export async function drill(options: DrillOptions): Promise<ExitCode> {
  const request = { ...options, seed: options.seed ?? randomInt(100_000) };
  const language = getActiveLanguage();
  const goals = readGoals(courseRoot, language);
  const plan = planDrill(goals, request, findMissingPrerequisites(goals));
  const workspace = findWorkspace({ from: process.cwd(), flag: options.workspace, courseVersion });
  const progress = openProgress(workspace);
  await requireUpToDateCluster(options);
  if (!(await confirmLosses(await findLosses(plan.goals, options)))) return exitCode.notPassed;
  await askBeforeDrill(options);
  printColored(formatDrillIntro(plan, formatCd(workspace.dir)));
  const record = ({ goal, outcome }: Round) => {
    if (outcome === 'reached')
      progress.update((before) => markGoalReached(before, goal.name, Date.now()));
  };
  const rounds = await withInterrupt((signal) => {
    const player = openPlayer(signal);
    const ports = { player, pace, record, setUp: (goal: Goal) => setUp(goal, options, signal) };
    return playDrill(plan.goals, plan.minutes * 60_000, ports).finally(player.close);
  });
  printColored(
    formatDrillResult(plan, rounds) + addWorkspaceFlag(formatRepeatCommand(request), options),
  );
  return rounds.every(({ outcome }) => outcome === 'reached')
    ? exitCode.success
    : exitCode.notPassed;
}

async function setUp(
  goal: Goal,
  options: ClusterOptions,
  signal: AbortSignal,
): Promise<ActiveGoal> {
  const run = await GoalRun.open(goal, options);
  await run.setUp({ signal });
  return { check: (await run.openJudge()).check, cleanUp: () => run.remove() };
}

async function findLosses(goals: readonly Goal[], options: ClusterOptions) {
  const runs = await Promise.all(goals.map((goal) => GoalRun.open(goal, options)));
  const losses = (await Promise.all(runs.map((run) => run.findLosses()))).flat();
  return [...new Map(losses.map((loss) => [loss.goal, loss])).values()];
}
