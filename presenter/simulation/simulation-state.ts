import type { Experiment } from '../../content/index.ts';
import type { SimulationFrame, SimulationInput } from '../../grader/index.ts';
import { t } from '../../text/messages.ts';

/** Everything needed to replay a run and return to the same position. */
export interface SavedRun {
  /** The exercises that run the learner's file instead of the reference solution. */
  readonly learnerParts: readonly string[];
  /** The simulation's exercises that had passed when it was opened. */
  readonly passed: readonly string[];
  readonly seed: number;
  readonly inputs: readonly SimulationInput[];
  /** The index of the moment on screen. */
  readonly position: number;
  /** Set while the learner follows an experiment, and absent in free play. */
  readonly guide?: Guide | undefined;
}

/** The learner's progress in an experiment. */
export interface Guide {
  /** The index of the current stop. */
  readonly stop: number;
  /** The option that the learner picked, by task index. */
  readonly predictions: Readonly<Record<number, number>>;
}

/**
 * The state of a simulation. A run is a sequence of moments, each a snapshot with a
 * picture, narration and choices. An input (a step or a choice) is recorded right away, and its
 * moment arrives from the simulator later. The same seed and inputs reproduce a run, which is how
 * rewinding and resuming work.
 */
export interface SimulationState extends SavedRun {
  readonly kind: 'simulation';
  /** The id of the exercise that the simulation belongs to. */
  readonly id: string;
  /** The ids of all exercises whose code it runs, starting with its own. */
  readonly parts: readonly string[];
  /** The experiment of the lesson that it was opened from. */
  readonly experiment?: Experiment | undefined;
  /** The title and introduction. Null until the simulation has loaded. */
  readonly info: SimulationInfo | null;
  /** The progress of the call animation in a cluster picture, from 0 to 1, while it's playing. */
  readonly callProgress?: number | undefined;
  /** The initial moment, followed by one for each input. */
  readonly moments: readonly SimulationFrame[];
  /** Incremented for every run, so that late responses from an earlier one can be ignored. */
  readonly runId: number;
  /** Whether a run is starting. Its moments will replace the current ones. */
  readonly isStarting: boolean;
  /** Why the simulation can't run. */
  readonly error: string | null;
  /** Whether the simulation steps automatically. */
  readonly running: boolean;
  /** An index into `stepDelaysMs`. */
  readonly pace: number;
  /** The id of the selected choice, or null for the first one. */
  readonly selectedId: string | null;
  /**
   * The index of the selected choice. If that choice disappears, the one that takes its place is
   * selected.
   */
  readonly selectedIndex: number;
}

export interface SimulationInfo {
  readonly title: string;
  readonly intro: string;
}

/** The delay between automatic steps, from slowest to fastest. */
export const stepDelaysMs = [2000, 1000, 400, 150] as const;

export const firstRun: SavedRun = {
  learnerParts: [],
  passed: [],
  seed: 1,
  inputs: [],
  position: 0,
};

/** Creates the initial state, resuming `savedRun` if there is one. */
export function createSimulationState(
  id: string,
  savedRun: SavedRun = firstRun,
  parts: readonly string[] = [id],
): SimulationState {
  return {
    ...savedRun,
    kind: 'simulation',
    id,
    parts,
    info: null,
    moments: [],
    runId: 1,
    isStarting: true,
    error: null,
    running: false,
    pace: 1,
    selectedId: null,
    selectedIndex: 0,
  };
}

/** Returns what it takes to resume a run. Inputs that are still pending count as played. */
export function saveRun(state: SimulationState): SavedRun {
  const { learnerParts, passed, seed, inputs, guide } = state;
  const position = isAtEnd(state) && !guide ? inputs.length : state.position;
  return { learnerParts, passed, seed, inputs, position, guide };
}

/** Returns the moment on screen, or null until the run has started. */
export function getCurrentMoment(state: SimulationState): SimulationFrame | null {
  return state.moments[Math.min(state.position, state.moments.length - 1)] ?? null;
}

/**
 * Returns why the run can't continue past its latest moment, or null if it can. The length is
 * capped so that an unattended run can't exhaust memory.
 */
export function getEndReason(state: SimulationState): string | null {
  const last = state.moments.at(-1);
  if (last && last.over !== null) return last.over;
  return state.inputs.length >= maxInputsPerRun
    ? t('This run has reached its length limit.')
    : null;
}

const maxInputsPerRun = 2000;

/** Returns the number of requests that are still waiting for a response. */
export function countPending({ inputs, moments, isStarting }: SimulationState): number {
  return inputs.length - Math.max(0, moments.length - 1) + (isStarting ? 1 : 0);
}

/** Returns whether the latest moment is on screen. */
export function isAtEnd(state: SimulationState): boolean {
  return state.position >= state.moments.length - 1;
}

export function canStep(state: SimulationState): boolean {
  return state.error === null && (!isAtEnd(state) || getEndReason(state) === null);
}

/** A won challenge still offers the other ones after its run has ended. */
export function canChoose(state: SimulationState): boolean {
  return canStep(state) || getCurrentMoment(state)?.challenge?.isWon === true;
}

/** Returns the label of the choice that led to a moment, or null if no choice did. */
export function getChosenLabel({ moments, inputs }: SimulationState, index: number): string | null {
  const input = inputs[index - 1];
  if (input?.do !== 'choose') return null;
  return moments[index - 1]?.choices.find(({ id }) => id === input.id)?.label ?? input.id;
}

export function selectedChoice(state: SimulationState) {
  const choices = getCurrentMoment(state)?.choices ?? [];
  const byId = choices.find(({ id }) => id === state.selectedId);
  return byId ?? choices[Math.min(state.selectedIndex, choices.length - 1)];
}

export function selectChoiceById(state: SimulationState, id: string | null): SimulationState {
  const choices = getCurrentMoment(state)?.choices ?? [];
  const index = choices.findIndex((choice) => choice.id === id);
  return { ...state, selectedId: id, selectedIndex: Math.max(0, index) };
}

/** Shows the moment at `position`, or the nearest one. */
export function goToMoment(state: SimulationState, position: number): SimulationState {
  return { ...state, position: Math.max(0, Math.min(position, state.moments.length - 1)) };
}

/**
 * Appends an input. If the learner has rewound, discards the later moments and forks a new run from
 * there.
 */
export function appendInput(state: SimulationState, input: SimulationInput): SimulationState {
  if (isAtEnd(state)) return { ...state, inputs: [...state.inputs, input] };
  const fork = truncateRun(state, state.position);
  return { ...fork, inputs: [...fork.inputs, input], position: fork.position + 1 };
}

/** Returns the index of the last choice that led to the moment on screen, or -1 if none did. */
export function findLastChoice(state: SimulationState): number {
  const played = isAtEnd(state) ? state.inputs : state.inputs.slice(0, state.position);
  return played.findLastIndex((input) => input.do === 'choose');
}

/** Returns the position at which the challenge on screen started, or 0 outside a challenge. */
export function findStart(state: SimulationState): number {
  const id = getCurrentMoment(state)?.challenge?.id;
  if (id === undefined) return 0;
  const earlier = state.moments.slice(0, state.position);
  return earlier.findLastIndex(({ challenge }) => challenge?.id !== id) + 1;
}

/** Discards everything after `position`, and forks a new run from there. */
export function truncateRun(state: SimulationState, position: number): SimulationState {
  return {
    ...state,
    inputs: state.inputs.slice(0, position),
    moments: state.moments.slice(0, position + 1),
    position,
    runId: state.runId + 1,
    isStarting: true,
  };
}

/**
 * Restarts the run. A new seed starts over, while different parts replay the same inputs. The
 * current moment stays on screen until the new ones arrive.
 */
export function restart(
  state: SimulationState,
  seed: number,
  learnerParts: readonly string[],
): SimulationState {
  const isSameSeed = seed === state.seed;
  const current = getCurrentMoment(state);
  return {
    ...state,
    seed,
    learnerParts,
    runId: state.runId + 1,
    inputs: isSameSeed ? state.inputs : [],
    moments: current ? [current] : [],
    position: isSameSeed ? state.position : 0,
    isStarting: true,
    error: null,
    running: state.running && isSameSeed,
  };
}

export function moveChoiceSelection(state: SimulationState, by: number): SimulationState {
  const choices = getCurrentMoment(state)?.choices ?? [];
  const selectedId = selectedChoice(state)?.id;
  const current = choices.findIndex(({ id }) => id === selectedId);
  const next = choices[Math.max(0, Math.min(current + by, choices.length - 1))];
  return selectChoiceById(state, next?.id ?? null);
}
