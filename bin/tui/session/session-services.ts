import type {
  GradingRunner,
  PreviewRenderer,
  ScenePlayer,
  SimulationRunner,
} from '../../../presenter/index.ts';
import type { Ports } from '../ports.ts';
import type { ScreenState } from '../screens/screen-state.ts';
import type { Action } from './action.ts';
import type { ClusterWatcher } from './cluster-watcher.ts';
import type { GoalWatcher } from './goal-watcher.ts';
import type { ProgressSaver } from './progress-saver.ts';
import type { SymptomFinder } from './symptom-finder.ts';

/** The terminal operations that a session needs. */
export interface SessionTerminal {
  /** Hands the terminal over to another program for the duration of `use`. */
  handOver(use: () => Promise<void>): Promise<void>;
  /** Suspends the process until the shell resumes it. */
  suspend(): Promise<void>;
  quit(): void;
}

/** The services that effect handlers use. */
export interface SessionServices {
  readonly ports: Ports;
  readonly terminal: SessionTerminal;
  readonly gradings: GradingRunner;
  readonly previews: PreviewRenderer;
  readonly saver: ProgressSaver;
  readonly simulations: SimulationRunner;
  readonly scenes: ScenePlayer;
  readonly symptoms: SymptomFinder;
  readonly clusterWatcher: ClusterWatcher;
  readonly goals: GoalWatcher;
  readonly dispatch: (action: Action) => void;
  /** Opens the first screen once the workspace exists. */
  readonly openFirstScreen: () => void;
  /** Closes the top screen because its content failed to load. */
  readonly closeFailedScreen: () => void;
  readonly screens: () => readonly ScreenState[];
}
