import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, expect, it, vi } from 'vitest';
import { withTerminal } from './terminal.ts';

const folder = mkdtempSync(join(tmpdir(), 'script-'));
afterEach(() => vi.unstubAllEnvs());
afterAll(() => rmSync(folder, { recursive: true }));

/** As BSD's: it has no long flags, and refuses a socket as its input. */
const bsdScript = `#!/bin/sh
[ "$1 $2" = '-q /dev/null' ] || exit 1
[ -p /dev/stdin ] || { echo 'script: tcgetattr/ioctl: Operation not supported on socket'; exit 1; }
shift 2; exec "$@"`;

it("BSD's script gets the input through a pipe, and its exit code counts", () => {
  writeFileSync(join(folder, 'script'), bsdScript, { mode: 0o755 });
  vi.stubEnv('PATH', `${folder}:${process.env.PATH}`);
  const [program, ...args] = withTerminal(['sh', '-c', 'read word; echo "got $word"; exit 3']);
  const run = spawnSync(program!, args, { input: 'hello\n', encoding: 'utf8' });
  expect(run).toMatchObject({ status: 3, stdout: 'got hello\n' });
});

it('a computer without script is told what to do', () => {
  vi.stubEnv('PATH', join(folder, 'nothing'));
  expect(() => withTerminal(['sh'])).toThrow('Leave out -t');
});
