import type { Exercise } from '../../exercises/index.ts';
import type { Grader, ResultRecord } from '../../grader/index.ts';
import type { LearnerSession } from '../../learner/index.ts';
import { type GradingTrigger, gradeFiles, saveGrading } from '../../learner/index.ts';
import { UsageError } from '../../platform/index.ts';
import { t } from '../../text/messages.ts';
import { printText } from '../terminal.ts';

export interface GradeOptions {
  /** Defaults to `refresh`, which leaves the learner's place in the course alone. */
  readonly trigger?: GradingTrigger;
  readonly seed?: number | undefined;
  readonly signal?: AbortSignal | undefined;
  /** See GradeRequest. */
  readonly processor?: number | undefined;
  /** See GradeRequest. */
  readonly onEarly?: ((early: ResultRecord) => void) | undefined;
}

/** Grades the learner's file for an exercise and saves the verdict in the workspace. */
export async function gradeExercise(
  grader: Grader,
  session: LearnerSession,
  exercise: Exercise,
  { trigger = 'refresh', ...options }: GradeOptions = {},
): Promise<ResultRecord> {
  const { workspace } = session;
  const graded = await gradeFiles(
    grader,
    workspace,
    { exercise, owner: workspace.id, ...options },
    trigger,
  );
  try {
    saveGrading(session, exercise, graded, trigger);
  } catch (error) {
    // The learner still wants the verdict, so a failure to save it is only a warning.
    if (!(error instanceof UsageError)) throw error;
    const warning = t("Couldn't save this verdict. {reason}", { reason: error.message });
    printText(`${warning}\n${error.fix}\n`, process.stderr);
  }
  const { inputHash: _, ...record } = graded;
  return record;
}
