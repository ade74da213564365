import { randomInt } from 'node:crypto';
import { setTimeout } from 'node:timers/promises';
import {
  clearGoals,
  type Goal,
  loadRules,
  readGoals,
  setUpGoal,
} from '../../../../cluster/index.ts';
import { courseRoot, courseVersion } from '../../../../grader/index.ts';
import {
  findWorkspace,
  formatCd,
  markGoalReached,
  openProgress,
} from '../../../../learner/index.ts';
import { type ExitCode, exitCode } from '../../../exit-code.ts';
import { printColored } from '../../../terminal.ts';
import { aimCommands, type ClusterOptions, requireCluster } from '../cluster-here.ts';
import { connectGoal } from '../goal/connect-goal.ts';
import { tellTrouble } from '../goal/goal.ts';
import { findLacking } from '../goal/needs.ts';
import type { DrillWish, Round } from './drill-state.ts';
import { planDrill } from './plan-drill.ts';
import { type Broken, playDrill } from './play-drill.ts';
import { openPlayer } from './player.ts';
import { againText, openingText, resultText } from './wording.ts';

interface DrillOptions extends ClusterOptions, Omit<DrillWish, 'seed'> {
  readonly seed?: number;
}

/** Its time does not jump when the computer's clock is set. */
const pace = { now: () => performance.now(), pause: () => setTimeout(250) };

/** Plays several goals with a clock, and prints the result by domain. */
export async function drill(options: DrillOptions): Promise<ExitCode> {
  const wish = { ...options, seed: options.seed ?? randomInt(100_000) };
  const goals = readGoals(courseRoot);
  const planned = planDrill(goals, wish, await findLacking(goals));
  const workspace = findWorkspace({ from: process.cwd(), flag: options.workspace, courseVersion });
  const progress = openProgress(workspace);
  await requireCluster(options, workspace.dir);
  printColored(openingText(planned, formatCd(workspace.dir)));
  const record = ({ goal, outcome }: Round) => {
    if (outcome === 'reached')
      progress.update((before) => markGoalReached(before, goal.name, Date.now()));
  };
  const player = openPlayer();
  const ports = { player, pace, record, setUp: (goal: Goal) => setUp(goal, options) };
  const rounds = await playDrill(planned.goals, planned.minutes * 60_000, ports).finally(
    player.close,
  );
  printColored(resultText(planned, rounds) + aimCommands(againText(wish), options));
  return rounds.every(({ outcome }) => outcome === 'reached')
    ? exitCode.success
    : exitCode.notPassed;
}

async function setUp(goal: Goal, options: ClusterOptions): Promise<Broken> {
  const rules = await loadRules(goal.name);
  const connection = await connectGoal(options);
  const cluster = await tellTrouble(setUpGoal(goal, rules, connection));
  return { look: () => rules.check(cluster), leave: () => tellTrouble(clearGoals(connection)) };
}
