import type { SimulationFrame } from '../../grader/index.ts';
import type { RunnerAction } from '../runner-action.ts';
import type { SimulationState } from './simulation-state.ts';

type Reducers = {
  readonly [Action in RunnerAction as Action['type']]?: (
    state: SimulationState,
    action: Action,
  ) => SimulationState;
};

/** Updates a simulation in response to actions from its player. */
export const simulationReducers = {
  'simulation-ready': (state, { info }) => ({ ...state, info }),
  'simulation-started': (state, { moments }) => replaceMoments(state, moments),
  'simulation-advanced': (state, { moments }) => appendMoments(state, moments),
  'simulation-failed': (state, { error }) => ({
    ...state,
    error,
    isStarting: false,
    running: false,
  }),
} satisfies Reducers;

/**
 * Replaces all moments with those of a resumed or forked run. Keeps the position, clamped to the
 * run's end.
 */
function replaceMoments(
  state: SimulationState,
  moments: readonly SimulationFrame[],
): SimulationState {
  const position = Math.max(0, Math.min(state.position, moments.length - 1));
  return { ...appendMoments({ ...state, moments: [] }, moments), position, isStarting: false };
}

/** Appends new moments and shows the latest. */
function appendMoments(state: SimulationState, added: readonly SimulationFrame[]): SimulationState {
  const moments = [...state.moments, ...added];
  const over = moments.at(-1)?.over != null;
  const isSameChallenge = moments.at(-1)?.challenge?.id === moments.at(-2)?.challenge?.id;
  return {
    ...state,
    // The choice that has taken the place of a challenge's would leave it again.
    ...(!isSameChallenge && { selectedId: null, selectedIndex: 0 }),
    moments,
    // Drop any inputs that were sent after the run ended.
    inputs: over ? state.inputs.slice(0, moments.length - 1) : state.inputs,
    position: moments.length - 1,
    error: null,
    running: state.running && !over && !isNewWin(moments),
  };
}

function isNewWin(moments: readonly SimulationFrame[]): boolean {
  return moments.at(-1)?.challenge?.isWon === true && !moments.at(-2)?.challenge?.isWon;
}
