import type { Ports } from '../ports.ts';
import type { ScreenState } from '../screens/screen-state.ts';
import type { Action } from './action.ts';
import type { GoalRunner } from './goal-runner.ts';
import type { Gradings } from './gradings.ts';
import type { Keeping } from './keeping.ts';
import type { LiveView } from './live-view.ts';
import type { Scenes } from './scenes.ts';
import type { Simulations } from './simulations.ts';

/** What a session needs of the terminal. */
export interface SessionTerminal {
  /** Gives the terminal to a program and takes it back afterwards. */
  lend(use: () => Promise<void>): Promise<void>;
  /** Sleeps until the shell wakes it. */
  suspend(): Promise<void>;
  quit(): void;
}

/** What answers need. */
export interface Helpers {
  readonly ports: Ports;
  readonly terminal: SessionTerminal;
  readonly gradings: Gradings;
  readonly keeping: Keeping;
  readonly simulations: Simulations;
  readonly scenes: Scenes;
  readonly live: LiveView;
  readonly goals: GoalRunner;
  readonly dispatch: (action: Action) => void;
  /** Begins the course, once there is a workspace. */
  readonly begin: () => void;
  /** Leaves the screen in front, because it cannot be shown. */
  readonly giveUp: () => void;
  readonly screens: () => readonly ScreenState[];
}
