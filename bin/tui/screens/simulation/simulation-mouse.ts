import type { MouseHandlers } from '../screen.ts';
import { areChoicesSeen } from './simulation-facts.ts';
import { type SimulationState, updateSimulation } from './simulation-state.ts';

/** A choice is marked with its distance from the selected one. The wheel goes through the choices, but never opens them. */
export const simulationMouse: MouseHandlers<SimulationState> = {
  onClick: { choice: (state, _, distance) => ({ state: select(state, Number(distance)) }) },
  scroll: (state, context, lines) => ({
    state: areChoicesSeen(state, context) ? select(state, Math.sign(lines)) : state,
  }),
};

function select(state: SimulationState, by: number): SimulationState {
  return updateSimulation(state, { type: 'select', by });
}
