import { spawnSync } from 'node:child_process';
import { builtFile } from '../../grader/bundle/built-file.ts';
import { createCleanEnvironment } from '../../test/support/clean-environment.ts';

/** The exit code and output of a `course` command. */
export interface CourseRun {
  readonly code: number | null;
  readonly out: string;
  readonly err: string;
}

const cliPath = builtFile('course.js');

/**
 * Runs `node dist/course.js` in a directory, with no terminal and a clean environment. Pass `uid`
 * to run it as another user.
 */
export function course(
  cwd: string,
  args: readonly string[],
  env: Record<string, string> = {},
  uid?: number,
): CourseRun {
  const run = spawnSync(process.execPath, [cliPath, ...args], {
    cwd,
    // Another user couldn't write to the test file's data directory.
    env: createCleanEnvironment(uid === undefined ? env : { XDG_DATA_HOME: '', ...env }),
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'pipe'],
    timeout: 300_000,
    uid,
  });
  return { code: run.status, out: run.stdout, err: run.stderr };
}
