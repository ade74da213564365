import type { SimulationMoment } from '../../ports.ts';
import type { Reducers } from '../screen.ts';
import type { SimulationState } from './simulation-state.ts';

/** What an open simulation does with news from its player. */
export const simulationNews: Reducers<SimulationState> = {
  'simulation-ready': (state, { about }) => ({ ...state, about }),
  'simulation-begun': (state, { moments }) => showRun(state, moments),
  'simulation-gone-on': (state, { moments }) => showMoments(state, moments),
  'simulation-failed': (state, { error }) => ({
    ...state,
    trouble: error,
    beginning: false,
    running: false,
  }),
};

/** A run that was left or forked comes back whole; the reader stands where they stood, or at its end. */
function showRun(state: SimulationState, moments: readonly SimulationMoment[]): SimulationState {
  const at = Math.max(0, Math.min(state.at, moments.length - 1));
  return { ...showMoments({ ...state, moments: [] }, moments), at, beginning: false };
}

/** What came next in the run is added to it, and seen. */
function showMoments(state: SimulationState, added: readonly SimulationMoment[]): SimulationState {
  const moments = [...state.moments, ...added];
  const over = moments.at(-1)?.over != null;
  return {
    ...state,
    moments,
    // What was given after the end was never answered.
    inputs: over ? state.inputs.slice(0, moments.length - 1) : state.inputs,
    at: moments.length - 1,
    trouble: null,
    running: state.running && !over,
  };
}
