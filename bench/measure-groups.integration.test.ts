import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, describe, expect, it, vi } from 'vitest';
// Imported for its side effect: it rebuilds dist/ if it's stale.
import '../grader/bundle/built-file.ts';
import { measureGroups } from './measure-groups.ts';
import { parseBenchOptions } from './options.ts';
import type { Row } from './row.ts';

const program = join(import.meta.dirname, 'testing', 'fake-rows.mjs');
const options = { ...parseBenchOptions(['--rows=list,terminal,install'], []), folder: tmpdir() };

afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

describe.runIf(process.platform === 'linux')('a benchmark row that hangs', () => {
  it('is killed with its descendants and reported with what it was waiting for, and the other rows still run', async () => {
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    const consoleError = vi.spyOn(console, 'error').mockReturnValue();
    const reported: string[] = [];
    let result!: ReturnType<typeof measureGroups>;
    const pids = await new Promise<number[]>((resolve) => {
      result = measureGroups(program, options, (row) => {
        reported.push(row.name);
        if (row.name === 'terminal') resolve((row as Row & { pids: number[] }).pids);
      });
    });
    await expect.poll(() => pids.filter(isRunning)).toHaveLength(2);

    vi.advanceTimersByTime(options.minutes * 60_000);
    const { rows, unmeasured } = await result;
    const why = 'It timed out after 30 minutes while waiting for text that no screen shows.';
    expect(unmeasured).toEqual([{ name: 'terminal', why }]);
    expect(consoleError).toHaveBeenCalledWith(`✗ terminal didn't finish. ${why}`);
    expect(rows.map(({ name }) => name)).toEqual(['list', 'terminal', 'install']);
    expect(reported).toEqual(['list', 'terminal', 'install']);
    await expect.poll(() => pids.filter(isRunning)).toEqual([]);
  });
});

it('reports a failing row, still prints valid JSON and exits with 1', () => {
  const env = { HOME: process.env.HOME, PATH: '/there is no npm' };
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    ['scripts/bench.mjs', '--rows=install', '--json'],
    { env, encoding: 'utf8' },
  );
  const unmeasured = [{ name: 'install', why: 'Its process exited with 1.' }];
  expect(JSON.parse(stdout)).toMatchObject({ rows: [], unmeasured });
  expect(stderr).toContain("✗ install didn't finish.");
  expect(status).toBe(1);
});

/**
 * Checks the command line, because it's empty as soon as a process exits, even before the process
 * is reaped.
 */
function isRunning(pid: number): boolean {
  const path = `/proc/${pid}/cmdline`;
  return existsSync(path) && readFileSync(path, 'utf8') !== '';
}
