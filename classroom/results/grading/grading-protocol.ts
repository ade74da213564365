import type { Exercise } from '../../../exercises/index.ts';
import type { SandboxPolicy } from '../../../grader/index.ts';

/**
 * Asks a child grading process to grade one file. It replies with the result record, or with the
 * reason why the grader failed. `root` is the directory with the student's files, and `file` is
 * relative to it.
 */
export interface GradingMessage {
  readonly exercise: Exercise;
  readonly root: string;
  readonly file: string;
  /**
   * Identifies the submission that the file belongs to. Files with the same owner may reuse a
   * sandbox.
   */
  readonly owner?: string;
  /** The CPU to pin this grading to. */
  readonly processor?: number | undefined;
}

/** The startup options, passed as JSON in the process's only argument. */
export interface GradingProcessOptions {
  readonly sandbox: SandboxPolicy;
}
