// Playback controls for a simulation. A run is a list of inputs (steps and choices), and
// the simulator responds to each with a moment, which is a snapshot to display. Moments are kept,
// so the learner can rewind. Each function returns the new state and its effects: `play` starts a
// run, `send-inputs` continues it, and `run-simulation` sets the clock's interval or stops it.

import type { SimulationInput } from '../../grader/index.ts';
import { t } from '../../text/messages.ts';
import {
  appendInput,
  canChoose,
  countPending,
  findLastChoice,
  findStart,
  firstRun,
  getCurrentMoment,
  getEndReason,
  goToMoment,
  isAtEnd,
  restart,
  type SimulationState,
  selectChoiceById,
  selectedChoice,
  stepDelaysMs,
  truncateRun,
} from './simulation-state.ts';

/** A request to the `SimulationRunner`. */
export type SimulationEffect =
  /** Starts a run with these inputs, and ends any other run. */
  | {
      readonly effect: 'play';
      readonly simulation: string;
      readonly learnerParts: readonly string[];
      readonly seed: number;
      readonly runId: number;
      readonly inputs: readonly SimulationInput[];
    }
  | {
      readonly effect: 'send-inputs';
      readonly runId: number;
      readonly inputs: readonly SimulationInput[];
    }
  | { readonly effect: 'run-simulation'; readonly everyMs: number | null };

/** The result of a playback control. */
export interface SimulationOutcome {
  readonly state: SimulationState;
  readonly effects?: readonly SimulationEffect[];
  /** A one-line message for the learner. */
  readonly message?: string;
}

/** Moves to the next recorded moment, or requests a new step at the end. */
export function stepForward(state: SimulationState): SimulationOutcome {
  if (!isAtEnd(state)) return { state: goToMoment(state, state.position + 1) };
  const end = getEndReason(state);
  if (end !== null) return { state: { ...state, running: false }, message: end };
  return hasTooManyPending(state) ? { state } : sendInput(state, { do: 'step' });
}

/** Also pauses, so that the run doesn't move on while the learner reads. */
export function stepBack(state: SimulationState): SimulationOutcome {
  return pauseRun(goToMoment(state, state.position - 1));
}

/** Steps at the learner's request. In a cluster picture, also animates the step's call. */
export function stepManually(state: SimulationState, reducedMotion: boolean): SimulationOutcome {
  const next = stepForward(state);
  if (reducedMotion || state.running || next.message || !getCurrentMoment(state)?.cluster)
    return next;
  const effects: SimulationEffect[] = [
    ...(next.effects ?? []),
    { effect: 'run-simulation', everyMs: 50 },
  ];
  return { state: { ...next.state, callProgress: 0 }, effects };
}

/**
 * Advances the dot that animates a call by an eighth of its path, or removes it once it has
 * arrived.
 */
function advanceCallAnimation(state: SimulationState): SimulationOutcome {
  const { callProgress = 1, error } = state;
  if (callProgress >= 1 || error !== null)
    return { state: clearCallAnimation(state), effects: [stopClock] };
  return {
    state: countPending(state) > 0 ? state : { ...state, callProgress: callProgress + 1 / 8 },
  };
}

function clearCallAnimation(state: SimulationState): SimulationState {
  return state.callProgress === undefined ? state : { ...state, callProgress: undefined };
}

/** Input that arrives faster than the simulation responds is queued, up to a limit. */
function hasTooManyPending(state: SimulationState): boolean {
  return countPending(state) > maxPendingInputs;
}

const maxPendingInputs = 4;

/**
 * Records an input and sends it. After a rewind, that forks a new run, which is replayed from the
 * start.
 */
function sendInput(state: SimulationState, input: SimulationInput): SimulationOutcome {
  const next = appendInput(state, input);
  const { runId } = next;
  if (runId !== state.runId) return { state: next, effects: [playRun(next)] };
  return { state: next, effects: [{ effect: 'send-inputs', runId, inputs: [input] }] };
}

/** Returns the effect that plays the state's run from its start. */
export function playRun(state: SimulationState): SimulationEffect {
  const { id, learnerParts, seed, runId, inputs } = state;
  return { effect: 'play', simulation: id, learnerParts, seed, runId, inputs };
}

/** Sends the selected choice to the simulation. */
export function applyChoice(state: SimulationState): SimulationOutcome {
  const choice = selectedChoice(state);
  if (!choice) return { state, message: t('There are no choices right now.') };
  if (choice.why !== undefined)
    return {
      state,
      message: t('Unavailable: {choice}. {reason}', { choice: choice.label, reason: choice.why }),
    };
  const end = isAtEnd(state) ? getEndReason(state) : null;
  if (end !== null && !canChoose(state)) return { state, message: end };
  if (hasTooManyPending(state)) return { state };
  // A finished run takes no input, so the next challenge starts from the moment before.
  const origin = end === null ? state : goToMoment(state, state.position - 1);
  return sendInput(selectChoiceById(origin, choice.id), { do: 'choose', id: choice.id });
}

const stopClock: SimulationEffect = { effect: 'run-simulation', everyMs: null };

/** Starts or stops automatic stepping. */
export function toggleRunning(state: SimulationState): SimulationOutcome {
  return state.running ? pauseRun(state) : startClock({ ...state, running: true });
}

function startClock(state: SimulationState): SimulationOutcome {
  return {
    state: clearCallAnimation(state),
    effects: [{ effect: 'run-simulation', everyMs: stepDelaysMs[state.pace]! }],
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

export function changePace(state: SimulationState, by: number): SimulationOutcome {
  const next = { ...state, pace: Math.max(0, Math.min(state.pace + by, stepDelaysMs.length - 1)) };
  const ms = stepDelaysMs[next.pace]!;
  const message =
    ms < 1000
      ? t('One step every {ms} ms.', { ms })
      : t('One step every {seconds} s.', { seconds: ms / 1000 });
  return next.running ? { ...startClock(next), message } : { state: next, message };
}

export function pauseRun(state: SimulationState): SimulationOutcome {
  return { state: { ...clearCallAnimation(state), running: false }, effects: [stopClock] };
}

/** Starts a new run. */
export function startRun(
  state: SimulationState,
  seed: number,
  learnerParts: readonly string[],
): SimulationOutcome {
  const next = restart(clearCallAnimation(state), seed, learnerParts);
  return { state: next, effects: next.running ? [playRun(next)] : [stopClock, playRun(next)] };
}

/** Discards the last choice and the steps after it. */
export function undoChoice(state: SimulationState): SimulationOutcome {
  const index = findLastChoice(state);
  return index < 0 ? { state } : returnTo(state, index);
}

function returnTo(state: SimulationState, position: number): SimulationOutcome {
  const next = { ...truncateRun(pauseRun(state).state, position), error: null };
  return { state: next, effects: [stopClock, playRun(next)] };
}

/** Returns to the start of the challenge, or else of the run. */
export function startOver(state: SimulationState): SimulationOutcome {
  return returnTo(state, findStart(state));
}

/** Starts a challenge over. Otherwise, returns to the first run, which the lessons describe. */
export function resetRun(state: SimulationState): SimulationOutcome {
  if (getCurrentMoment(state)?.challenge) return startOver(state);
  const { seed, inputs, position } = firstRun;
  return startRun({ ...state, inputs, position, running: false }, seed, state.learnerParts);
}
