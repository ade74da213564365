import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, expect, it, vi } from 'vitest';
import { withTerminal } from './terminal.ts';

const folder = mkdtempSync(join(tmpdir(), 'script-'));
afterEach(() => vi.unstubAllEnvs());
afterAll(() => rmSync(folder, { recursive: true }));

/** Imitates BSD `script`, which has no long flags and rejects a socket as stdin. */
const bsdScript = `#!/bin/sh
[ "$1 $2" = '-q /dev/null' ] || exit 1
[ -p /dev/stdin ] || { echo 'script: tcgetattr/ioctl: Operation not supported on socket'; exit 1; }
shift 2; exec "$@"`;

it('pipes stdin to BSD script and preserves the exit code', () => {
  writeFileSync(join(folder, 'script'), bsdScript, { mode: 0o755 });
  vi.stubEnv('PATH', `${folder}:${process.env.PATH}`);
  const [program, ...args] = withTerminal(['sh', '-c', 'read word; echo "got $word"; exit 3']);
  const run = spawnSync(program!, args, { input: 'hello\n', encoding: 'utf8' });
  expect(run).toMatchObject({ status: 3, stdout: 'got hello\n' });
});

it("suggests a fix when script isn't installed", () => {
  vi.stubEnv('PATH', join(folder, 'nothing'));
  expect(() => withTerminal(['sh'])).toThrow('Leave out -t');
});
