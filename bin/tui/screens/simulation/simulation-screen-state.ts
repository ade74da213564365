import type { SimulationState } from '../../../../presenter/index.ts';

/** A simulation, plus what only the terminal needs to show it. */
export interface SimulationScreenState extends SimulationState {
  /** Whether the choices are open, in a layout where they cover the log. */
  readonly choosing?: boolean;
  /** The first digit of a choice's number, while the second one is missing. */
  readonly typed?: string;
}
