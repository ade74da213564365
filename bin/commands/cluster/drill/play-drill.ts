import type { Goal } from '../../../../cluster/index.ts';
import { UsageError } from '../../../../platform/index.ts';
import { type Look, type Pace, watchGoal } from '../goal/follow-goal.ts';
import { hintText } from '../goal/wording.ts';
import type { Outcome, Round, Turn } from './drill-state.ts';
import type { Player } from './player.ts';
import { clockText, roundEndText, roundText, troubleText, unknownLineText } from './wording.ts';

/** A goal that is set up. */
export interface Broken {
  readonly look: Look;
  /** Takes it off the cluster. */
  leave(): Promise<void>;
}

/** What a drill needs of the world. */
export interface DrillPorts {
  readonly player: Player;
  readonly pace: Pace;
  /** Throws UsageError when the cluster cannot play it. */
  setUp(goal: Goal): Promise<Broken>;
  /** Stores what the round adds to the progress. */
  record(round: Round): void;
}

/** Plays the goals one after the other, until the player stops or the time is up. Gives a round for each goal. */
export async function playDrill(
  goals: readonly Goal[],
  limitMs: number,
  ports: DrillPorts,
): Promise<Round[]> {
  const rounds: Round[] = [];
  for (const goal of goals) {
    const msLeft = rounds.reduce((left, { ms }) => left - ms, limitMs);
    const isOver =
      msLeft <= 0 || ports.player.hasLeft() || rounds.some(({ outcome }) => outcome === 'open');
    const turn = { number: rounds.length + 1, count: goals.length, msLeft };
    rounds.push(isOver ? unplayed(goal, 'not-begun') : await playRound(goal, turn, ports));
  }
  return rounds;
}

/** Trouble with one goal must not cost the player the result of the others. */
async function playRound(goal: Goal, turn: Turn, ports: DrillPorts): Promise<Round> {
  let round = unplayed(goal, 'failed');
  try {
    const broken = await ports.setUp(goal);
    try {
      round = await followRound(goal, broken.look, turn, ports);
      ports.record(round);
      ports.player.tell(roundEndText(round));
    } finally {
      await broken.leave();
    }
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    ports.player.tell(troubleText(goal, error));
  }
  return round;
}

async function followRound(
  goal: Goal,
  look: Look,
  turn: Turn,
  { player, pace }: DrillPorts,
): Promise<Round> {
  const begun = pace.now();
  let hints = 0;
  let outcome: Outcome | undefined;
  const giveHint = () => {
    hints = Math.min(hints + 1, goal.hints.length);
    player.tell(hintText(goal, hints));
  };
  // The clock has a loop of its own, because a look at a broken control plane can take long.
  const runClock = async () => {
    for (; !outcome; await pace.pause()) {
      const msLeft = turn.msLeft - (pace.now() - begun);
      player.showClock(clockText({ ...turn, msLeft }));
      outcome = msLeft > 0 ? hearPlayer(player, giveHint) : 'out-of-time';
      if (outcome) return;
    }
  };
  player.tell(roundText(goal, turn));
  try {
    await watchGoal(look, { tellMissing: player.showMissing }, runClock(), pace);
  } finally {
    outcome ??= 'reached';
    player.showMissing('');
    player.showClock('');
  }
  return { goal, outcome, ms: Math.min(pace.now() - begun, turn.msLeft), hints };
}

/** Answers the next line that the player has typed. Gives an outcome if it ends the round. */
function hearPlayer(player: Player, giveHint: () => void): Outcome | undefined {
  const word = player.hasLeft() ? 'stop' : player.takeLine()?.trim().toLowerCase();
  if (word === 'stop') return 'open';
  if (word === 'skip') return 'skipped';
  if (word === '' || word === 'hint') giveHint();
  else if (word !== undefined) player.tell(unknownLineText());
  return undefined;
}

function unplayed(goal: Goal, outcome: Outcome): Round {
  return { goal, outcome, ms: 0, hints: 0 };
}
