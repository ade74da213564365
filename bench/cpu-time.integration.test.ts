import { describe, expect, it } from 'vitest';
import { findCpuMeters } from './cpu-time.ts';

const burnSeconds = 0.6;

/** Burns `burnSeconds` of CPU time, prints its pid, then spins until it's killed. */
const burner = `while (process.cpuUsage().user < ${burnSeconds * 1e6}); console.log(process.pid); for (;;);`;
/** A fake sandbox, which starts the burner and is killed before it can reap it. */
const fakeSandbox = `require('node:child_process').spawn(process.execPath, ['-e', ${JSON.stringify(burner)}], { stdio: 'inherit' })`;
/**
 * Kills the fake sandbox first, then the burner, which by then has no parent to report its CPU
 * usage.
 */
const command = `
  const sandbox = require('node:child_process').spawn(process.execPath, ['-e', ${JSON.stringify(fakeSandbox)}]);
  sandbox.stdout.once('data', (id) => {
    sandbox.once('exit', () => process.kill(Number(id), 'SIGKILL'));
    sandbox.kill('SIGKILL');
  });`;

const meters = findCpuMeters();

describe.skipIf(meters.length === 0)('the CPU time of a command', () => {
  it.each(meters)(
    'includes an orphaned child that is killed while busy, using %o',
    (measureCpu) => {
      expect(measureCpu(process.execPath, ['-e', command])).toBeGreaterThan(burnSeconds);
    },
  );
});
