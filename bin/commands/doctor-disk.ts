import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { syncMirror, type Workspace } from '../../learner/index.ts';
import { isWindows, windowsAdvice } from '../../platform/index.ts';
import type { DoctorFinding } from './doctor-finding.ts';

const useOtherDirectory = 'set XDG_DATA_HOME to a directory that you can write to';

/**
 * Checks for a writable temporary directory, which type checking, the live cluster and class
 * grading all need.
 */
export function checkTempDirectory(): DoctorFinding {
  const name = 'temporary files';
  const error = findWriteError(tmpdir());
  if (!error) return { name, state: 'good', found: tmpdir(), advice: null };
  const advice = isWindows
    ? windowsAdvice.temporaryFolder
    : 'use another directory: mkdir -p ~/tmp && export TMPDIR=~/tmp';
  return { name, state: 'bad', found: `can't write to ${tmpdir()} (${error.message})`, advice };
}

/** Brings the copy of the learner's work up to date, and checks that it can take the next save. */
export function checkMirror({ dir }: Workspace): DoctorFinding {
  const name = 'backup copy';
  const { mirror, error } = syncMirror(dir, { verify: true });
  if (mirror === undefined) {
    const found = "none, because the home directory is missing or isn't yours";
    return { name, state: 'note', found, advice: useOtherDirectory };
  }
  const problem = error ?? findWriteError(mirror);
  if (!problem) return { name, state: 'good', found: `up to date in ${mirror}`, advice: null };
  return {
    name,
    state: 'bad',
    found: `can't be updated in ${mirror}, so it may lack your latest work (${problem.message})`,
    advice: `free up space or fix the permissions there, or ${useOtherDirectory}. The copy then catches up by itself`,
  };
}

/** Returns why a file of some size can't be written in `dir`, or undefined if it can. */
function findWriteError(dir: string): Error | undefined {
  try {
    using folder = mkdtempDisposableSync(join(dir, 'course-doctor-'));
    writeFileSync(join(folder.path, 'probe'), 'x'.repeat(100_000));
    return undefined;
  } catch (error) {
    return error as Error;
  }
}
