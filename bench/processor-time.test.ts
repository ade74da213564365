import { describe, expect, it } from 'vitest';
import { findCounters } from './processor-time.ts';

const burnt = 0.6;

/** Uses that much processor time, says so, and goes on until it is killed. */
const burner = `while (process.cpuUsage().user < ${burnt * 1e6}); console.log(process.pid); for (;;);`;
/** Starts the burner and never gets to wait for it. */
const box = `require('node:child_process').spawn(process.execPath, ['-e', ${JSON.stringify(burner)}], { stdio: 'inherit' })`;
/** Kills the box first, then the burner, which has no parent any more that could tell what it used. */
const command = `
  const box = require('node:child_process').spawn(process.execPath, ['-e', ${JSON.stringify(box)}]);
  box.stdout.once('data', (id) => {
    box.once('exit', () => process.kill(Number(id), 'SIGKILL'));
    box.kill('SIGKILL');
  });`;

const counters = findCounters();

describe.skipIf(counters.length === 0)('the processor time of a command', () => {
  it.each(counters)('holds that of a child that is killed while it burns time, by %o', (count) => {
    expect(count(process.execPath, ['-e', command])).toBeGreaterThan(burnt);
  });
});
