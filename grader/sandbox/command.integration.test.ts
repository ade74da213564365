import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { reportSkipped } from '../../test/support/report-skipped.ts';
import { courseRoot } from '../course-root.ts';
import { asOtherUser, buildBubblewrapCommand, buildLimitCommand } from './command.ts';
import { findOnPath, isRoot } from './host.ts';
import { probeCommand } from './start-error.ts';
import { getSandboxReport } from './strength.ts';

const hasBubblewrap = getSandboxReport().strength === 'bubblewrap';
if (!hasBubblewrap) reportSkipped('the isolation tests, which need bubblewrap');

/**
 * Runs JavaScript in bubblewrap without Node's permission model, because the isolation must hold on
 * its own.
 */
function runInBubblewrap(script: string): unknown {
  const program = `const fs = require('fs'); const code = (f) => { try { return f(); } catch (e) { return e.code ?? e.message; } };
    process.stdout.write(JSON.stringify((() => { ${script} })())); process.exit();`;
  const inside = [process.execPath, '-e', program];
  const [command, ...args] = asOtherUser([
    ...buildLimitCommand(30),
    ...buildBubblewrapCommand(inside),
  ]);
  const env = { PATH: process.env.PATH, SECRET: 'in the environment' };
  return JSON.parse(execFileSync(command!, args, { env, encoding: 'utf8', timeout: 20_000 }));
}

// Probe bubblewrap directly, because a wrong report would skip all the tests below.
const noopCommand = buildBubblewrapCommand([process.execPath, '-e', '0']);
it.runIf(probeCommand(asOtherUser(noopCommand)) === null)('uses bubblewrap if it works', () =>
  expect(getSandboxReport()).toMatchObject({ strength: 'bubblewrap', advice: null }),
);

describe.runIf(hasBubblewrap)('a process inside bubblewrap', () => {
  it('can only read Node and its libraries', () => {
    const read = `return [${JSON.stringify(courseRoot)}, '/etc/passwd', '/home', '/root', '/work', '/sys', '/var', '/usr/share', '/usr/lib/node_modules']
      .map((path) => code(() => fs.readdirSync(path).length && 'read'));`;
    expect(runInBubblewrap(read)).toEqual(Array(9).fill('ENOENT'));
    expect(runInBubblewrap("return fs.readdirSync('/').sort()")).toEqual(
      expect.not.arrayContaining(['home', 'root', 'var', 'sys', 'work']),
    );
  });

  it("can't write anywhere", () => {
    const write = `return ['/tmp', '/dev', '/dev/shm', '/', '/usr', '/proc', '/proc/sys/kernel']
      .map((folder) => code(() => fs.writeFileSync(folder + '/course-probe', 'x')));`;
    for (const code of runInBubblewrap(write) as string[])
      expect(['EROFS', 'EACCES', 'ENOENT', 'EPERM']).toContain(code);
    const kernel = "return code(() => fs.writeFileSync('/proc/sys/kernel/core_pattern', '|/x'));";
    expect(['EACCES', 'EROFS', 'EPERM']).toContain(runInBubblewrap(kernel));
  });

  it('sees none of our environment, processes or file descriptors', () => {
    const inspect = `const pids = fs.readdirSync('/proc').filter((name) => Number(name));
      const fds = fs.readdirSync('/proc/self/fd').map((fd) => code(() => fs.readlinkSync('/proc/self/fd/' + fd)));
      return { env: Object.keys(process.env), pids: pids.length, files: fds.filter((to) => /^\\/(?!dev\\/null|proc)/.test(to)) };`;
    expect(runInBubblewrap(inspect)).toEqual({ env: ['PWD'], pids: 2, files: [] });
  });

  it("has no privileges and can't gain any", () => {
    const status = `const text = fs.readFileSync('/proc/self/status', 'utf8');
      return Object.fromEntries(['CapEff', 'CapBnd', 'NoNewPrivs', 'Uid'].map((key) => [key, new RegExp(key + ':\\\\s+(\\\\S+)').exec(text)[1]]));`;
    const result = runInBubblewrap(status) as { Uid: string };
    expect(result).toMatchObject({
      CapEff: '0'.repeat(16),
      CapBnd: '0'.repeat(16),
      NoNewPrivs: '1',
    });
    expect(result.Uid).not.toBe('0');
  });

  it('has no network except loopback', () => {
    const devices =
      "return fs.readFileSync('/proc/net/dev', 'utf8').split('\\n').slice(2).map((l) => l.trim().split(':')[0]).filter(Boolean)";
    expect(runInBubblewrap(devices)).toEqual(['lo']);
    const routes = "return fs.readFileSync('/proc/net/route', 'utf8').trim().split('\\n').length";
    expect(runInBubblewrap(routes)).toBe(1);
  });

  it('can allocate just under 1 GiB outside the heap', () => {
    const bomb =
      'const kept = []; code(() => { while (kept.length < 40) kept.push(Buffer.allocUnsafeSlow(64 * 2 ** 20)); }); return kept.length * 64;';
    const megabytes = runInBubblewrap(bomb);
    expect(megabytes).toBeGreaterThanOrEqual(832);
    expect(megabytes).toBeLessThan(1024);
  });

  it.runIf(isRoot())('can only spawn a limited number of processes', () => {
    const bomb = `const { spawn } = require('child_process'); let failed = 0;
      for (let i = 0; i < 150; i++) spawn(process.execPath, ['-e', 'setTimeout(() => {}, 1e5)'], { stdio: 'ignore' }).on('error', () => failed++);
      return fs.readdirSync('/proc').filter((name) => Number(name)).length;`;
    // The limit counts threads, and a process that has just started has only one.
    expect(runInBubblewrap(bomb)).toBeLessThanOrEqual(128);
  });
});

describe.runIf(process.platform === 'linux' && findOnPath('setpriv'))('asOtherUser', () => {
  it.runIf(isRoot())('picks a different user for each sandbox', () => {
    const users = [1, 2, 3].map(() => asOtherUser(['id'])[1]);
    expect(new Set(users).size).toBe(3);
    for (const user of users) expect(user).toMatch(/^--reuid=6[01]\d{3}$/);
  });

  it('makes the command exit with its parent, even if the parent is killed', async () => {
    const sleep = asOtherUser([process.execPath, '-e', 'setInterval(() => {}, 1000)']);
    const program = `const c = require('child_process').spawn(${JSON.stringify(sleep[0])}, ${JSON.stringify(sleep.slice(1))}, { detached: true, stdio: 'ignore' });
      console.log(c.pid); setInterval(() => {}, 1000);`;
    const parent = spawn(process.execPath, ['-e', program], {
      stdio: ['ignore', 'pipe', 'ignore'],
    });
    const [pid] = (await once(parent.stdout, 'data')).map(String).map((text) => text.trim());
    // Wait for the exec, because until then setpriv may not have set the parent-death signal.
    await expect.poll(() => readCommandLine(pid!).split('\0')[0]).toBe(process.execPath);
    parent.kill('SIGKILL');
    await expect.poll(() => readCommandLine(pid!)).toBe('');
  });
});

/** Returns a process's command line, or '' if it has exited. */
function readCommandLine(pid: string): string {
  try {
    return readdirSync(`/proc/${pid}`) && readFileSync(`/proc/${pid}/cmdline`, 'utf8');
  } catch {
    return '';
  }
}
