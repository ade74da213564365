import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { TestMachine } from '../testing/test-machine.ts';

/**
 * A fake database that listens on the last port in its arguments and responds with those arguments.
 */
const server = `
const settings = [process.env.PGDATA ?? '', ...process.argv.slice(2)].join(' ');
const port = [...settings.matchAll(/port[ =](\\d+)/g)].at(-1)[1];
require('node:net').createServer((caller) => caller.resume().end(settings)).listen(Number(port), '127.0.0.1');`;

let test: TestMachine;
let programs: string;
beforeEach(() => {
  test = new TestMachine({ isolated: false });
  programs = join(test.folder, 'programs');
  mkdirSync(programs);
  writeFileSync(join(programs, 'server.cjs'), server);
  for (const name of ['redis-server', 'postgres', 'mysqld'])
    install(name, `exec '${process.execPath}' '${programs}/server.cjs' "$@"`);
  for (const name of ['initdb', 'mysql_install_db'])
    install(name, 'echo "$@"; [ -z "$PGDATA" ] || : > "$PGDATA/pg_hba.conf"');
  vi.stubEnv('PATH', `${programs}:${process.env.PATH}`);
});
afterEach(async () => {
  vi.unstubAllEnvs();
  await test.close();
});

function install(name: string, script: string): void {
  writeFileSync(join(programs, name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
}

describe('without isolation', () => {
  const env = ['POSTGRES_PASSWORD', 'MYSQL_ROOT_PASSWORD'].map((name) => ({ name, value: 'x' }));

  it.each([
    [{ image: 'redis' }, 6379, /--bind 127\.0\.0\.1 .*--dir ROOM\/data /],
    [{ image: 'gb-redis-follower' }, 6379, /--bind 127\.0\.0\.1 /],
    [{ image: 'redis', command: ['redis-server', '/r.conf'] }, 6379, /ROOM\/r\.conf --bind 127\./],
    [{ image: 'postgres' }, 5432, /^ROOM\/var\/lib\/.*addresses=127\.0\.0\.1 .*directories= /],
    [{ image: 'mysql' }, 3306, /=ROOM\/var\/lib\/mysql --bind-address=127\.0\.0\.1 .*=mysql\.sock/],
  ])(
    'runs two instances of %j on loopback, each in its own directory',
    async (container, port, expected) => {
      for (const uid of [test.run({ ...container, env }), test.run({ ...container, env })]) {
        const rootfs = join(test.folder, 'node-1/pods', uid, 'rooms/app');
        const response = await test.get(uid, port);
        expect(response.replaceAll(rootfs, 'ROOM')).toMatch(expected);
      }
    },
  );

  it("captures a container's output even if the host has no mkfifo", async () => {
    symlinkSync('/bin/sh', join(programs, 'sh'));
    vi.stubEnv('PATH', programs);
    const uid = test.run({ args: ['sh', '-c', 'echo out; echo err >&2'] });
    expect(await test.waitForEvent('ended')).toMatchObject({ exitCode: 0 });
    expect((await test.log(uid)).split('\n').sort()).toEqual(['', 'err', 'out']);
  });
});
