import type { Exercise } from '../../exercises/index.ts';
import type { Markup } from '../../text/index.ts';
import type { SandboxPolicy } from '../sandbox/sandbox-pool.ts';
import type { ListingLine } from './listing.ts';

/** A student's file that passed its tests. `file` is relative to `root`, which is never changed. */
export interface PassingFile {
  readonly exercise: Exercise;
  readonly root: string;
  readonly file: string;
  readonly text: string;
}

export interface SearchOptions {
  readonly seed: string;
  readonly sandbox: SandboxPolicy;
  /** Returns the version of the stub that a student started from, whose code isn't theirs. */
  readonly findStub: (exercise: Exercise, text: string) => string;
  /** Cancels the search, which then rejects with GradingCancelled. */
  readonly signal?: AbortSignal | undefined;
}

/** What a teacher reads aloud, and how to mark the response. */
export interface Wording {
  readonly setting: Markup;
  /** One line for each part of the input. */
  readonly input: readonly string[];
  readonly prompt: Markup;
  readonly answer: Markup;
  /** What earns 0, 1 and 2 points. */
  readonly guide: readonly [Markup, Markup, Markup];
}

export interface Question extends Wording {
  /**
   * Asks which line would cause a `symptom`, what `value` a variable or helper has, or which line
   * implements a `rule`.
   */
  readonly kind: 'symptom' | 'value' | 'rule';
  /** The lines that the answer names, with the main one first. */
  readonly lines: readonly number[];
}

/** A question, with the code that the student sees while answering it. */
export interface InterviewQuestion extends Question {
  readonly source: PassingFile;
  readonly listing: readonly ListingLine[];
}
