// A key context holds the values that decide whether a screen's keys are enabled and how the footer
// labels them.
/** The name of a keymap. It stands for a screen, or for a state of one that captures all keys. */
export type Mode = string;

/** Context for the movement keys. */
export interface MoveKeyContext {
  /** Whether there is nothing further up (or down) to move to. */
  readonly atTop: boolean;
  readonly atEnd: boolean;
}

/** Context for the search keys. */
export interface SearchKeyContext {
  /** The number of matches, or null if there is no search. */
  readonly matches: number | null;
}

/** Context for the keys that go to the previous or next lesson or exercise. */
export interface StepKeyContext {
  readonly hasPrevious: boolean;
  /** Whether the lesson has been read to the end, or the exercise currently passes. */
  readonly done: boolean;
  /** Whether it's the learner's next step, so that leaving it unfinished skips it. */
  readonly isNext: boolean;
}

/** Context for the key that plays a simulation. */
export interface PlayKeyContext {
  readonly hasSimulation: boolean;
}

/** Context for the key that continues the course. */
export interface ContinueKeyContext {
  /** Whether anything is left to do. */
  readonly hasUnfinished: boolean;
}
