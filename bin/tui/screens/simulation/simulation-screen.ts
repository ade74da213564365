import { playRun, simulationReducers, tickSimulation } from '../../../../presenter/index.ts';
import { msg } from '../../../../text/messages.ts';
import type { Screen } from '../screen.ts';
import { experimentKeys } from './experiment-keys.ts';
import { getSimulationKeyContext, type SimulationKeyContext } from './simulation-key-context.ts';
import { simulationKeys } from './simulation-keys.ts';
import { simulationMouse } from './simulation-mouse.ts';
import type { SimulationScreenState } from './simulation-screen-state.ts';
import { simulationView } from './simulation-view.ts';

/** Plays a simulation, either as a lesson's guided experiment or freely. */
export const simulationScreen: Screen<SimulationScreenState, SimulationKeyContext> = {
  kind: 'simulation',
  modes: {
    experiment: { title: msg('Experiment'), keys: experimentKeys },
    simulation: { title: msg('Simulation'), keys: simulationKeys },
  },
  mode: ({ guide }) => (guide ? 'experiment' : 'simulation'),
  keyContext: getSimulationKeyContext,
  initialEffects: (state) => [playRun(state)],
  tick: tickSimulation,
  // Ignore late responses from an earlier run.
  acceptsAction: ({ runId }, action) => 'runId' in action && action.runId === runId,
  reducers: simulationReducers,
  foreground: () => ({ runsSimulation: true }),
  view: simulationView,
  mouse: simulationMouse,
};
