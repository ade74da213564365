import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { createTempDir } from '../../test/support/create-temp-dir.ts';
import { withRestartOnCrash } from './restart-on-crash.ts';

let folder = '';
beforeEach(() => {
  folder = createTempDir('keep-');
  writeFileSync(lockPath(), '');
});

const lockPath = () => join(folder, 'claim');

/**
 * Supervises a process that runs `firstRun` on its first start and `laterRuns` after that. Returns
 * the exit status and the number of starts.
 */
function run(firstRun: string, laterRuns: string): { status: number | null; starts: number } {
  const starts = join(folder, 'starts');
  const script = `echo x >> ${starts}; if [ $(wc -l < ${starts}) -eq 1 ]; then ${firstRun}; fi; ${laterRuns}`;
  const [shell, ...args] = withRestartOnCrash(lockPath(), ['sh', '-c', script]);
  const { status } = spawnSync(shell!, args);
  return { status, starts: readFileSync(starts, 'utf8').length / 2 };
}

it('restarts a killed process until it exits cleanly', () => {
  expect(run('kill -9 $$', 'exit 0')).toEqual({ status: 0, starts: 2 });
});

it("doesn't restart after a clean exit, or once the lock file is gone", () => {
  expect(run('exit 0', 'exit 1')).toEqual({ status: 0, starts: 1 });
  rmSync(join(folder, 'starts'));
  expect(run(`rm ${lockPath()}; kill -9 $$`, 'exit 0')).toEqual({ status: 137, starts: 1 });
  expect(existsSync(lockPath())).toBe(false);
});

it('gives up on a process that keeps crashing', () => {
  expect(run('exit 1', 'exit 1')).toEqual({ status: 1, starts: 4 });
});
