import type { Screen } from '../screen.ts';
import { tickSimulation } from './playback.ts';
import { type SimulationFacts, simulationFacts } from './simulation-facts.ts';
import { simulationKeys } from './simulation-keys.ts';
import { simulationMouse } from './simulation-mouse.ts';
import { simulationNews } from './simulation-news.ts';
import { markedCluster, simulationPicture } from './simulation-picture.ts';
import { momentNow, type SimulationState } from './simulation-state.ts';

/** A simulation that is played step by step, or runs by itself. */
export const simulationScreen: Screen<SimulationState, SimulationFacts> = {
  kind: 'simulation',
  modes: { simulation: { title: 'Simulation', keys: simulationKeys } },
  mode: () => 'simulation',
  keyContext: simulationFacts,
  initialEffects: ({ id, own, seed, run, inputs }) => [
    { effect: 'play', simulation: id, own, seed, run, inputs },
  ],
  tick: tickSimulation,
  // An answer to an earlier run comes too late.
  acceptsAction: ({ run }, event) => 'run' in event && event.run === run,
  reducers: simulationNews,
  cluster: (state) => markedCluster(momentNow(state), state.own),
  foreground: () => ({ runsSimulation: true }),
  view: simulationPicture,
  mouse: simulationMouse,
};
