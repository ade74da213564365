import type { Goal } from '../../../../cluster/index.ts';
import { UsageError } from '../../../../platform/index.ts';
import { type GoalCheck, type PollClock, watchGoal } from '../goal/follow-goal.ts';
import { formatGoalHint } from '../goal/wording.ts';
import type { Outcome, Round, RoundPosition } from './drill-state.ts';
import type { Player } from './player.ts';
import {
  formatClock,
  formatLastChance,
  formatNotSkipped,
  formatRoundEnd,
  formatRoundError,
  formatRoundStart,
  formatSkippedGoals,
  formatUnknownInput,
} from './wording.ts';

/** A goal that has been set up on the cluster. */
export interface ActiveGoal {
  readonly check: GoalCheck;
  /** Removes the goal's objects from the cluster. */
  cleanUp(): Promise<unknown>;
}

/** The drill's dependencies, which tests replace with fakes. */
export interface DrillPorts {
  readonly player: Player;
  readonly pace: PollClock;
  /** Throws UsageError if the cluster can't run the goal. */
  setUp(goal: Goal): Promise<ActiveGoal>;
  /** Saves a finished round to the learner's progress. */
  record(round: Round): void;
}

/** How a visit to a goal ended. */
interface Ending {
  readonly outcome: Outcome;
  /** The number of the skipped goal that the player wants to go back to. */
  readonly backTo?: number;
}

/**
 * Runs the goals in sequence until the player stops or time is up. Going back to a skipped goal
 * postpones the current one. Returns one round per goal.
 */
export async function playDrill(
  goals: readonly Goal[],
  limitMs: number,
  ports: DrillPorts,
): Promise<Round[]> {
  const rounds = goals.map(
    (goal): Round => ({ goal, outcome: 'not-begun', elapsedMs: 0, hints: 0 }),
  );
  const numbers = goals.map((_, index) => index + 1);
  let queue = numbers;
  let waitedMs = 0;
  const getPosition = (number: number): RoundPosition => ({
    number,
    count: goals.length,
    msLeft: rounds.reduce((rest, { elapsedMs }) => rest - elapsedMs, limitMs - waitedMs),
    skipped: numbers.filter((each) => each !== number && rounds[each - 1]!.outcome === 'skipped'),
  });
  while (!ports.player.hasLeft() && !rounds.some(({ outcome }) => outcome === 'open')) {
    const [number = 0, ...rest] = queue;
    const position = getPosition(number);
    if (position.msLeft <= 0) break;
    if (number === 0) {
      const startedAt = ports.pace.now();
      const backTo = await offerSkippedGoals(goals, position, ports);
      if (backTo === undefined) break;
      waitedMs += ports.pace.now() - startedAt;
      queue = [backTo];
      continue;
    }
    const { round, backTo } = await playRound(rounds[number - 1]!, position, ports);
    rounds[number - 1] = round;
    queue = backTo ? [...new Set([backTo, ...queue])] : rest;
  }
  return rounds;
}

/** After the last goal, waits for the player to go back to a skipped goal or end the drill. */
async function offerSkippedGoals(
  goals: readonly Goal[],
  position: RoundPosition,
  { player, pace }: DrillPorts,
): Promise<number | undefined> {
  if (position.skipped.length === 0 || player.isInputOver()) return undefined;
  player.print(formatSkippedGoals(goals, position));
  const endsAt = pace.now() + position.msLeft;
  let ending: Ending | undefined;
  while (!ending && pace.now() < endsAt && !player.isInputOver()) {
    player.showClock(formatLastChance(endsAt - pace.now()));
    await pace.pause();
    ending = handleInput(player, position, () => player.print(formatSkippedGoals(goals, position)));
  }
  player.showClock('');
  return ending?.backTo;
}

/** Catches usage errors, so that a problem with one goal doesn't lose the results of the others. */
async function playRound(
  before: Round,
  position: RoundPosition,
  ports: DrillPorts,
): Promise<RoundResult> {
  let result: RoundResult | undefined;
  try {
    const activeGoal = await ports.setUp(before.goal);
    try {
      result = await watchRound(before, activeGoal.check, position, ports);
      ports.record(result.round);
      ports.player.print(formatRoundEnd(result.round, result.backTo ? undefined : position.number));
    } finally {
      await activeGoal.cleanUp();
    }
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    if (!result && ports.player.hasLeft()) return { round: before };
    ports.player.print(formatRoundError(before.goal, error));
  }
  return result ?? { round: { ...before, outcome: 'failed' } };
}

interface RoundResult {
  readonly round: Round;
  readonly backTo?: number | undefined;
}

async function watchRound(
  before: Round,
  check: GoalCheck,
  position: RoundPosition,
  { player, pace }: DrillPorts,
): Promise<RoundResult> {
  const startedAt = pace.now();
  const { goal } = before;
  let { hints } = before;
  let ending: Ending | undefined;
  const showHint = () => {
    hints = Math.min(hints + 1, goal.hints.length);
    player.print(formatGoalHint(goal, hints));
  };
  // The clock runs in its own loop, because checking a broken control plane can take a long time.
  const runClock = async () => {
    for (; !ending; await pace.pause()) {
      const msLeft = position.msLeft - (pace.now() - startedAt);
      player.showClock(formatClock({ ...position, msLeft }));
      ending = msLeft > 0 ? handleInput(player, position, showHint) : { outcome: 'out-of-time' };
      if (ending) return;
    }
  };
  player.print(formatRoundStart(goal, position));
  for (let number = 1; number <= hints; number++) player.print(formatGoalHint(goal, number));
  try {
    await watchGoal(
      check,
      { onMissing: player.showMissing, redraws: player.canRedraw ?? false },
      runClock(),
      pace,
    );
  } finally {
    ending ??= { outcome: 'reached' };
    player.showMissing('');
    player.showClock('');
  }
  const elapsedMs = before.elapsedMs + Math.min(pace.now() - startedAt, position.msLeft);
  return { round: { goal, outcome: ending.outcome, elapsedMs, hints }, backTo: ending.backTo };
}

/** Handles the next line that the player typed. Returns an ending if the line ends the visit. */
function handleInput(
  player: Player,
  { skipped }: RoundPosition,
  showHint: () => void,
): Ending | undefined {
  const command = player.hasLeft() ? 'stop' : player.takeLine()?.trim().toLowerCase();
  if (command === undefined) return undefined;
  if (command === 'stop') return { outcome: 'open' };
  if (command === 'skip') return { outcome: 'skipped' };
  const [isBack, number] = /^back\b\s*(.*)$/.exec(command) ?? [];
  const backTo = skipped.find((each) => number === '' || number === String(each));
  if (backTo) return { outcome: 'skipped', backTo };
  if (isBack) player.print(formatNotSkipped(skipped));
  else if (command === '' || command === 'hint') showHint();
  else player.print(formatUnknownInput());
  return undefined;
}
