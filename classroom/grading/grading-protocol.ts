import type { Exercise } from '../../exercises/index.ts';
import type { SandboxPolicy } from '../../grader/index.ts';

/**
 * A request from the parent to grade one file. The grading process replies with the result of the
 * try.
 */
export interface GradingMessage {
  readonly exercise: Exercise;
  readonly root: string;
  readonly file: string;
  /** Identifies the submission that the file belongs to. See GradeRequest. */
  readonly owner?: string;
  /** See GradeRequest. */
  readonly processor?: number | undefined;
}

/** The startup options, passed as JSON in the process's only argument. */
export interface GradingProcessOptions {
  readonly sandbox: SandboxPolicy;
}
