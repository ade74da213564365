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

type SimulationOutcome = Outcome<SimulationState>;

/** Moves to the next recorded frame, or requests a new step at the end. */
export function stepForward(state: SimulationState): SimulationOutcome {
  if (!isAtEnd(state))
    return { state: updateSimulation(state, { type: 'go-to', at: state.at + 1 }) };
  const end = endOf(state);
  if (end !== null) return { state: updateSimulation(state, { type: 'pause' }), message: end };
  return hasTooManyPending(state) ? { state } : sendInput(state, { do: 'step' });
}

/** Steps in response to a key press. In a cluster picture, also animates the step's call. */
export function stepManually(state: SimulationState, reducedMotion: boolean): SimulationOutcome {
  const next = stepForward(state);
  if (reducedMotion || state.running || next.message || !momentNow(state)?.cluster) return next;
  const effects: Effect[] = [...(next.effects ?? []), { effect: 'run-simulation', everyMs: 50 }];
  return { state: { ...next.state, travel: 0 }, effects };
}

/** Advances the dot that animates a call, or removes it once it has arrived. */
function advanceCallAnimation(state: SimulationState): SimulationOutcome {
  const { travel = 1, trouble } = state;
  if (travel >= 1 || trouble !== null)
    return { state: clearCallAnimation(state), effects: [stopClock] };
  return { state: countPending(state) > 0 ? state : { ...state, travel: travel + 1 / 8 } };
}

function clearCallAnimation(state: SimulationState): SimulationState {
  return state.travel === undefined ? state : { ...state, travel: undefined };
}

/** Input that arrives faster than the simulation responds is queued, up to a limit. */
function hasTooManyPending(state: SimulationState): boolean {
  return countPending(state) > maxPendingInputs;
}

const maxPendingInputs = 4;

function sendInput(state: SimulationState, input: SimulationInput): SimulationOutcome {
  const next = updateSimulation(state, { type: 'give', input });
  const { id, own, seed, run, inputs } = next;
  const effect: Effect =
    run === state.run
      ? { effect: 'play-on', run, inputs: [input] }
      : { effect: 'play', simulation: id, own, seed, run, inputs };
  return { state: next, effects: [effect] };
}

/** Sends the selected choice to the simulation. */
export function applyChoice(state: SimulationState): SimulationOutcome {
  const choice = selectedChoice(state);
  if (!choice) return { state, message: words.nothingToDo };
  if (choice.why !== undefined)
    return { state, message: words.notPossible(choice.label, choice.why) };
  const end = isAtEnd(state) ? endOf(state) : null;
  if (end !== null) return { state, message: end };
  if (hasTooManyPending(state)) return { state };
  return sendInput(holdChoice(state, choice.id), { do: 'choose', id: choice.id });
}

const stopClock: Effect = { effect: 'run-simulation', everyMs: null };

/** Starts or stops automatic stepping. */
export function toggleRunning(state: SimulationState): SimulationOutcome {
  return state.running ? pauseRun(state) : startClock(updateSimulation(state, { type: 'run' }));
}

function startClock(state: SimulationState): SimulationOutcome {
  return {
    state: clearCallAnimation(state),
    effects: [{ effect: 'run-simulation', everyMs: paces[state.pace]! }],
  };
}

/**
 * Handles a clock tick by stepping a running simulation, or else by advancing the call animation.
 */
export function tickSimulation(state: SimulationState): SimulationOutcome {
  if (!state.running) return advanceCallAnimation(state);
  const next = countPending(state) > 0 ? { state } : stepForward(state);
  return next.state.running ? next : { ...next, effects: [...(next.effects ?? []), stopClock] };
}

export function changePace(state: SimulationState, by: 1 | -1): SimulationOutcome {
  const next = updateSimulation(state, { type: 'change-pace', by });
  const message = words.pace(paces[next.pace]!);
  return next.running ? { ...startClock(next), message } : { state: next, message };
}

/**
 * Pauses and then applies an optional action. Looking back pauses first, so that the run doesn't
 * move on while the learner reads.
 */
export function pauseRun(state: SimulationState, action?: SimulationAction): SimulationOutcome {
  const paused = updateSimulation(clearCallAnimation(state), { type: 'pause' });
  return { state: action ? updateSimulation(paused, action) : paused, effects: [stopClock] };
}

/** Starts a new run. */
export function startRun(
  state: SimulationState,
  seed: number,
  own: readonly string[],
): SimulationOutcome {
  const next = updateSimulation(clearCallAnimation(state), { type: 'play-anew', seed, own });
  const { id, run, inputs } = next;
  const effects: Effect[] = [{ effect: 'play', simulation: id, own, seed, run, inputs }];
  return { state: next, effects: next.running ? effects : [stopClock, ...effects] };
}
