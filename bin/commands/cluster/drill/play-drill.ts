import type { Goal } from '../../../../cluster/index.ts';
import { UsageError } from '../../../../platform/index.ts';
import { type GoalCheck, type PollClock, watchGoal } from '../goal/follow-goal.ts';
import { formatGoalHint } from '../goal/wording.ts';
import type { Outcome, Round, RoundPosition } from './drill-state.ts';
import type { Player } from './player.ts';
import {
  formatClock,
  formatRoundEnd,
  formatRoundError,
  formatRoundStart,
  formatUnknownInput,
} from './wording.ts';

/** A goal that has been set up on the cluster. */
export interface ActiveGoal {
  readonly check: GoalCheck;
  /** Removes the goal's objects from the cluster. */
  cleanUp(): Promise<void>;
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

/** Runs the goals in sequence until the player stops or time is up. Returns one round per goal. */
export async function playDrill(
  goals: readonly Goal[],
  limitMs: number,
  ports: DrillPorts,
): Promise<Round[]> {
  const rounds: Round[] = [];
  for (const goal of goals) {
    const msLeft = rounds.reduce((remaining, { elapsedMs }) => remaining - elapsedMs, limitMs);
    const isOver =
      msLeft <= 0 || ports.player.hasLeft() || rounds.some(({ outcome }) => outcome === 'open');
    const position = { number: rounds.length + 1, count: goals.length, msLeft };
    rounds.push(
      isOver ? createUnplayedRound(goal, 'not-begun') : await playRound(goal, position, ports),
    );
  }
  return rounds;
}

/** Catches usage errors, so that a problem with one goal doesn't lose the results of the others. */
async function playRound(goal: Goal, position: RoundPosition, ports: DrillPorts): Promise<Round> {
  let round = createUnplayedRound(goal, 'failed');
  try {
    const activeGoal = await ports.setUp(goal);
    try {
      round = await watchRound(goal, activeGoal.check, position, ports);
      ports.record(round);
      ports.player.print(formatRoundEnd(round));
    } finally {
      await activeGoal.cleanUp();
    }
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    ports.player.print(formatRoundError(goal, error));
  }
  return round;
}

async function watchRound(
  goal: Goal,
  check: GoalCheck,
  position: RoundPosition,
  { player, pace }: DrillPorts,
): Promise<Round> {
  const startedAt = pace.now();
  let hints = 0;
  let outcome: Outcome | undefined;
  const showHint = () => {
    hints = Math.min(hints + 1, goal.hints.length);
    player.print(formatGoalHint(goal, hints));
  };
  // The clock runs in its own loop, because checking a broken control plane can take a long time.
  const runClock = async () => {
    for (; !outcome; await pace.pause()) {
      const msLeft = position.msLeft - (pace.now() - startedAt);
      player.showClock(formatClock({ ...position, msLeft }));
      outcome = msLeft > 0 ? handleInput(player, showHint) : 'out-of-time';
      if (outcome) return;
    }
  };
  player.print(formatRoundStart(goal, position));
  try {
    await watchGoal(check, { onMissing: player.showMissing }, runClock(), pace);
  } finally {
    outcome ??= 'reached';
    player.showMissing('');
    player.showClock('');
  }
  return { goal, outcome, elapsedMs: Math.min(pace.now() - startedAt, position.msLeft), hints };
}

/** Handles the next line that the player typed. Returns an outcome if the line ends the round. */
function handleInput(player: Player, showHint: () => void): Outcome | undefined {
  const command = player.hasLeft() ? 'stop' : player.takeLine()?.trim().toLowerCase();
  if (command === 'stop') return 'open';
  if (command === 'skip') return 'skipped';
  if (command === '' || command === 'hint') showHint();
  else if (command !== undefined) player.print(formatUnknownInput());
  return undefined;
}

function createUnplayedRound(goal: Goal, outcome: Outcome): Round {
  return { goal, outcome, elapsedMs: 0, hints: 0 };
}
