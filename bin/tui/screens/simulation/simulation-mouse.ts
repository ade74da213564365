import { moveChoiceSelection, type SimulationState } from '../../../../presenter/index.ts';
import type { MouseHandlers } from '../screen.ts';
import { areChoicesVisible } from './simulation-key-context.ts';

/**
 * Mouse handlers for the simulation screen. A choice's click id is its offset from the selected
 * one. The wheel moves through visible choices, but never opens them.
 */
export const simulationMouse: MouseHandlers<SimulationState> = {
  onClick: {
    choice: (state, _, distance) => ({ state: moveChoiceSelection(state, Number(distance)) }),
  },
  scroll: (state, context, lines) => ({
    state: areChoicesVisible(state, context) ? moveChoiceSelection(state, Math.sign(lines)) : state,
  }),
};
