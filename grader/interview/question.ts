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
export interface Part {
  readonly prompt: Markup;
  readonly answer: Markup;
  /** What earns this part's point, as the rest of a sentence about the student. */
  readonly criterion: string;
}

export interface Question {
  /** Asks which line would cause a `symptom`, or what `value` a variable or helper has. */
  readonly kind: 'symptom' | 'value';
  /** Asked from memory, because any good programmer can read an answer off the code. */
  readonly closed: Part;
  /** Asked afterward, with the code in view. */
  readonly open: Part;
  /** The lines that the answer names, with the main one first. */
  readonly lines: readonly number[];
}

/** A question, with the code that the student sees while answering it. */
export interface InterviewQuestion extends Question {
  readonly source: PassingFile;
  readonly listing: readonly ListingLine[];
}
