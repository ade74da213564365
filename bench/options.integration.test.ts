import { spawnSync } from 'node:child_process';
import { describe, expect, it, vi } from 'vitest';
import { parseBenchOptions, rowGroups } from './options.ts';

const readOptions = (...args: string[]) =>
  parseBenchOptions(args, ['etcd/mvcc-store', 'etcd/watch']);

/** Runs the real command in a child process. */
function runBench(...args: string[]) {
  return spawnSync(process.execPath, ['scripts/bench.mjs', ...args], { encoding: 'utf8' });
}

describe('benchmark options', () => {
  it('selects every row by default', () => {
    expect(readOptions()).toEqual({
      rows: Object.keys(rowGroups),
      exercise: 'etcd/mvcc-store',
      gradings: 5000,
      learners: 10,
      idle: 60,
      minutes: 30,
    });
  });

  it('accepts both --flag=value and --flag value', () => {
    expect(
      readOptions('--rows=list,install', '--exercise', 'etcd/watch', '--idle=5', '--json'),
    ).toEqual({
      rows: ['list', 'install'],
      exercise: 'etcd/watch',
      idle: 5,
      json: true,
      gradings: 5000,
      learners: 10,
      minutes: 30,
    });
  });

  it.each([
    ['an unknown option', ['--row=list'], /unknown option '--row=list'/],
    [
      'an unknown row',
      ['--rows=list,clas'],
      /Unknown row "clas". Rows: memory, workspace, class, week, workers/,
    ],
    ['an unknown exercise', ['--exercise=etcd/nothing'], /'etcd\/nothing' is invalid/],
    ['a non-numeric count', ['--learners=many'], /'many' is invalid. Expected a positive integer/],
    ['an extra argument', ['list'], /too many arguments/],
  ])('rejects %s and names it in the error', (_, args, message) => {
    const stderrWrite = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
    expect(() => readOptions(...args)).toThrow(message);
    stderrWrite.mockRestore();
  });

  it('prints a usage error to stderr, measures nothing and exits with 2', () => {
    const { status, stdout, stderr } = runBench('--nonsense', '--rows=list');
    expect({ status, stdout }).toEqual({ status: 2, stdout: '' });
    expect(stderr).toContain("unknown option '--nonsense'");
    expect(stderr).toContain('npm run bench -- --help');
  });

  it('lists the rows and options for --help without measuring anything', () => {
    const { status, stdout } = runBench('--help');
    expect(status).toBe(0);
    for (const row of Object.keys(rowGroups)) expect(stdout).toMatch(new RegExp(`^  ${row} `, 'm'));
    for (const option of ['rows', 'exercise', 'gradings', 'learners', 'idle', 'minutes', 'json'])
      expect(stdout).toContain(`--${option}`);
    expect(stdout).not.toMatch(/[✓✗]/);
  });
});
