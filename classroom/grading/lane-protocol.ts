import type { Exercise } from '../../exercises/index.ts';
import type { SandboxPolicy } from '../../grader/index.ts';

/** Parent -> lane: one file to grade. The lane answers with a TryResult. */
export interface LaneOrder {
  readonly exercise: Exercise;
  readonly root: string;
  readonly file: string;
  /** Whose file it is; see GradeRequest. */
  readonly owner?: string;
  /** See GradeRequest. */
  readonly processor?: number | undefined;
}

/** What a lane is started with, as JSON in its only argument. */
export interface LaneStart {
  readonly sandbox: SandboxPolicy;
}
