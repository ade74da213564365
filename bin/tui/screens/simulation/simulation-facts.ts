import { isWide } from '../../components/layout.ts';
import type { ScreenContext } from '../../session/world.ts';
import { listLearnerPartSets } from './learner-part-sets.ts';
import { endOf, isAtEnd, momentNow, type SimulationState } from './simulation-state.ts';

/** What the keys of a simulation look at. */
export interface SimulationFacts {
  /** Has it begun, and is there a past and a future? */
  readonly ready: boolean;
  readonly rewindable: boolean;
  readonly steppable: boolean;
  readonly running: boolean;
  /** How many choices there are, and whether they are seen. */
  readonly choices: number;
  readonly choosing: boolean;
  /** Can a file of the learner play along? */
  readonly ownParts: boolean;
  /** Does a screen reader read, does nothing move by itself? */
  readonly spoken: boolean;
  readonly still: boolean;
}

/** The facts about a simulation as it is now. */
export function simulationFacts(state: SimulationState, context: ScreenContext): SimulationFacts {
  const now = momentNow(state);
  return {
    ready: now !== null,
    rewindable: state.at > 0,
    steppable: state.trouble === null && (!isAtEnd(state) || endOf(state) === null),
    running: state.running,
    choices: now?.choices.length ?? 0,
    choosing: areChoicesSeen(state, context),
    ownParts: listLearnerPartSets(state).length > 1,
    spoken: context.spoken,
    still: context.still,
  };
}

/** In a wide terminal the choices stand beside the picture; else they lie over it when they are wanted. */
export function areChoicesSeen(state: SimulationState, context: ScreenContext): boolean {
  return state.choosing || isWide(context.size);
}
