import {
  type RunnerAction,
  type SimulationOutcome,
  type SimulationPlayer,
  SimulationRunner,
  type SimulationState,
  simulationReducers,
  systemClock,
  tickSimulation,
} from '../../presenter/index.ts';

/** One of the playback controls that the site shares with the terminal, such as `stepForward`. */
export type Command = (state: SimulationState) => SimulationOutcome;

/** Holds one simulation's state and runs its effects, as the session does in the terminal. */
export class Playback {
  #state: SimulationState;
  readonly #runner: SimulationRunner;

  constructor(
    initialState: SimulationState,
    open: () => Promise<SimulationPlayer>,
    private readonly onChange: (state: SimulationState) => void,
    onWin: (challenge: string) => void,
  ) {
    this.#state = initialState;
    this.#runner = new SimulationRunner(
      {
        simulator: { open, parts: () => [] },
        clock: systemClock,
        log: { path: 'console', write: console.warn },
      },
      (action) => this.run((state) => ({ state: reduce(state, action) })),
      () => this.run(tickSimulation),
      onWin,
    );
  }

  get isPlaying(): boolean {
    return this.#state.running;
  }

  run(command: Command): void {
    const { state, effects = [] } = command(this.#state);
    this.#state = state;
    for (const each of effects) {
      if (each.effect === 'play') void this.#runner.play(each);
      if (each.effect === 'send-inputs') void this.#runner.sendInputs(each.runId, each.inputs);
      if (each.effect === 'run-simulation') this.#runner.runEvery(each.everyMs);
    }
    this.onChange(state);
  }

  close(): void {
    this.#runner.end();
  }
}

function reduce(state: SimulationState, action: RunnerAction): SimulationState {
  switch (action.type) {
    case 'simulation-ready':
      return simulationReducers[action.type](state, action);
    case 'simulation-started':
      return simulationReducers[action.type](state, action);
    case 'simulation-advanced':
      return simulationReducers[action.type](state, action);
    case 'simulation-failed':
      return simulationReducers[action.type](state, action);
    default:
      return state;
  }
}
