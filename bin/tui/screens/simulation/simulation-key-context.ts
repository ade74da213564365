import { canStep, findLastChoice, getCurrentMoment, getStop } from '../../../../presenter/index.ts';
import { t } from '../../../../text/messages.ts';
import { isWide } from '../../components/layout.ts';
import type { DisabledReason, KeyBinding } from '../../input/key-binding.ts';
import type { ScreenContext } from '../../session/screen-context.ts';
import { listLearnerPartSets } from './learner-part-sets.ts';
import type { SimulationScreenState } from './simulation-screen-state.ts';

/** The values that the simulation screen's key bindings depend on. */
export interface SimulationKeyContext {
  /** Whether the run has started. */
  readonly ready: boolean;
  readonly canRewind: boolean;
  readonly canStep: boolean;
  readonly canUndo: boolean;
  readonly isChallenge: boolean;
  readonly running: boolean;
  /** The number of choices. */
  readonly choiceCount: number;
  readonly choicesVisible: boolean;
  /** Whether any of the learner's files can be used in this simulation. */
  readonly hasLearnerParts: boolean;
  readonly hasExperiment: boolean;
  /** What the experiment is waiting for, or undefined in free play. */
  readonly phase: 'predict' | 'move' | 'result' | undefined;
  /** The number of answers to the task's question. */
  readonly optionCount: number;
  readonly screenReader: boolean;
  readonly reducedMotion: boolean;
}

export type SimulationKey = KeyBinding<SimulationScreenState, SimulationKeyContext>;

export function getSimulationKeyContext(
  state: SimulationScreenState,
  context: ScreenContext,
): SimulationKeyContext {
  const moment = getCurrentMoment(state);
  return {
    ready: moment !== null && !isLoadingExperiment(state),
    canRewind: (state.guide?.stop ?? state.position) > 0,
    canStep: canStep(state),
    canUndo: findLastChoice(state) >= 0,
    isChallenge: moment?.challenge !== undefined,
    running: state.running,
    choiceCount: moment?.choices.length ?? 0,
    choicesVisible: areChoicesVisible(state, context),
    hasLearnerParts: listLearnerPartSets(state).length > 1,
    hasExperiment: state.experiment !== undefined,
    phase: getStop(state)?.phase,
    optionCount: getStop(state)?.task.prediction?.options.length ?? 0,
    screenReader: context.screenReader,
    reducedMotion: context.reducedMotion,
  };
}

export function ifNotReady({ ready }: SimulationKeyContext): DisabledReason {
  return !ready && t("The simulation isn't ready yet.");
}

/** An experiment has nothing to show until its whole script has been played. */
export function isLoadingExperiment({ guide, isStarting, error }: SimulationScreenState): boolean {
  return guide !== undefined && (isStarting || error !== null);
}

/**
 * Returns whether the choices are on screen. A wide terminal always shows them next to the picture,
 * and a narrow one only on request.
 */
export function areChoicesVisible(state: SimulationScreenState, context: ScreenContext): boolean {
  return state.choosing || isWide(context.size);
}
