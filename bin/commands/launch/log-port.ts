import { appendFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { isWorkspace, statePath } from '../../../learner/index.ts';
import type { LearnerContext, LogPort } from '../../../presenter/index.ts';
import { explainError } from '../../tui/session/explain-error.ts';

/** Writes a debug log to the workspace, or to the temporary directory while there is none. */
export function createLogPort(context: LearnerContext): LogPort {
  const path = () =>
    isWorkspace(context.path)
      ? statePath(context.path, 'log.txt')
      : join(tmpdir(), 'course-log.txt');
  return {
    get path() {
      return path();
    },
    explain: explainError,
    write: (text) => {
      try {
        appendFileSync(path(), `${new Date().toISOString()} ${text}\n`);
      } catch {
        // A failure to log must not crash the course.
      }
    },
  };
}
