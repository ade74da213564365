import { courseRoot } from '../../grader/index.ts';
import { readCourseOutline } from '../../learner/index.ts';
import { UsageError } from '../../platform/index.ts';
import {
  createGraderPort,
  createProgressPort,
  createWorkspacePort,
  LearnerContext,
  type ResetTarget,
} from '../../presenter/index.ts';
import { createLogPort } from '../commands/launch/log-port.ts';

/** The terminal UI's real ports, kept open on a workspace while other things happen to it. */
export interface OpenUi {
  /** Does what the UI does by itself, and logs an error as it would. Returns that error's message. */
  tick(): Promise<string | null>;
  review(exercise: string, target: ResetTarget): Promise<readonly string[]>;
  reset(exercise: string, target: ResetTarget): readonly string[];
}

export async function openUi(dir: string): Promise<OpenUi> {
  const context = new LearnerContext(await readCourseOutline(courseRoot), dir);
  const grader = createGraderPort(context);
  return {
    tick: async () => {
      try {
        await grader.refreshStatus(() => {});
        createProgressPort(context).savePlace({ screen: 'home', id: null });
        return null;
      } catch (error) {
        if (!(error instanceof UsageError)) throw error;
        createLogPort(context).write(error.message);
        return error.message;
      }
    },
    review: grader.reviewReset,
    reset: createWorkspacePort(context).reset,
  };
}
