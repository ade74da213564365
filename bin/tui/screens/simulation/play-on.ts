import type { SimulationInput } from '../../ports.ts';
import type { Effect } from '../../session/effect.ts';
import type { Outcome } from '../../session/outcome.ts';
import {
  countPending,
  endOf,
  holdChoice,
  isAtEnd,
  momentNow,
  paces,
  type SimulationAction,
  type SimulationState,
  selectedChoice,
  updateSimulation,
} from './simulation-state.ts';
import { words } from './wording.ts';

type Played = Outcome<SimulationState>;

/** To the next moment that is known, else one step on. */
export function stepOn(state: SimulationState): Played {
  if (!isAtEnd(state))
    return { state: updateSimulation(state, { type: 'go-to', at: state.at + 1 }) };
  const end = endOf(state);
  if (end !== null) return { state: updateSimulation(state, { type: 'pause' }), message: end };
  return isBehind(state) ? { state } : give(state, { do: 'step' });
}

/** In a picture of the cluster, the call of a step by hand is seen on its way. */
export function stepByHand(state: SimulationState, isStill: boolean): Played {
  const after = stepOn(state);
  if (isStill || state.running || after.message || !momentNow(state)?.cluster) return after;
  const effects: Effect[] = [...(after.effects ?? []), { effect: 'run-simulation', everyMs: 50 }];
  return { state: { ...after.state, travel: 0 }, effects };
}

/** The dot goes on, or has arrived. */
function moveDot(state: SimulationState): Played {
  const { travel = 1, trouble } = state;
  if (travel >= 1 || trouble !== null) return { state: withoutDot(state), effects: [stopClock] };
  return { state: countPending(state) > 0 ? state : { ...state, travel: travel + 1 / 8 } };
}

function withoutDot(state: SimulationState): SimulationState {
  return state.travel === undefined ? state : { ...state, travel: undefined };
}

/** Keys pressed faster than the part answers are kept, but not without end. */
function isBehind(state: SimulationState): boolean {
  return countPending(state) > mostPending;
}

const mostPending = 4;

function give(state: SimulationState, input: SimulationInput): Played {
  const after = updateSimulation(state, { type: 'give', input });
  const { id, own, seed, run, inputs } = after;
  const ask: Effect =
    run === state.run
      ? { effect: 'play-on', run, inputs: [input] }
      : { effect: 'play', simulation: id, own, seed, run, inputs };
  return { state: after, effects: [ask] };
}

/** Gives the selected choice to the run. */
export function doChoice(state: SimulationState): Played {
  const choice = selectedChoice(state);
  if (!choice) return { state, message: words.nothingToDo };
  if (choice.why !== undefined)
    return { state, message: words.notPossible(choice.label, choice.why) };
  const end = isAtEnd(state) ? endOf(state) : null;
  if (end !== null) return { state, message: end };
  if (isBehind(state)) return { state };
  return give(holdChoice(state, choice.id), { do: 'choose', id: choice.id });
}

const stopClock: Effect = { effect: 'run-simulation', everyMs: null };

/** Lets it run by itself, or stops it. */
export function runOrPause(state: SimulationState): Played {
  return state.running ? pauseRun(state) : startClock(updateSimulation(state, { type: 'run' }));
}

function startClock(state: SimulationState): Played {
  return {
    state: withoutDot(state),
    effects: [{ effect: 'run-simulation', everyMs: paces[state.pace]! }],
  };
}

/** A step that comes by itself while it runs. */
export function tickSimulation(state: SimulationState): Played {
  if (!state.running) return moveDot(state);
  const after = countPending(state) > 0 ? { state } : stepOn(state);
  return after.state.running ? after : { ...after, effects: [...(after.effects ?? []), stopClock] };
}

export function changePace(state: SimulationState, by: 1 | -1): Played {
  const after = updateSimulation(state, { type: 'change-pace', by });
  const message = words.pace(paces[after.pace]!);
  return after.running ? { ...startClock(after), message } : { state: after, message };
}

/** Looking back stops the run: otherwise it would run away under the reader. */
export function pauseRun(state: SimulationState, then?: SimulationAction): Played {
  const still = updateSimulation(withoutDot(state), { type: 'pause' });
  return { state: then ? updateSimulation(still, then) : still, effects: [stopClock] };
}

/** Begins another run. */
export function beginRun(state: SimulationState, seed: number, own: readonly string[]): Played {
  const after = updateSimulation(withoutDot(state), { type: 'play-anew', seed, own });
  const { id, run, inputs } = after;
  const effects: Effect[] = [{ effect: 'play', simulation: id, own, seed, run, inputs }];
  return { state: after, effects: after.running ? effects : [stopClock, ...effects] };
}
