import { setTimeout as delay } from 'node:timers/promises';
import { stop, transformSync } from 'esbuild';
import { afterEach, describe, expect, it } from 'vitest';
import { findDescendantsByName } from '../../sandbox/process-tree.ts';
import { ParseTimeoutError, stripTypes } from './type-stripper.ts';

const options = { loader: 'ts', logLevel: 'silent' } as const;
const validSource = 'export const one: number = 1;';
const listServices = () => findDescendantsByName(process.pid, 'esbuild');

describe.runIf(process.platform === 'linux')('valid source is compiled', () => {
  let stopped: number[] = [];
  const signal = (name: NodeJS.Signals) => {
    for (const pid of stopped) process.kill(pid, name);
  };
  afterEach(() => signal('SIGCONT'));

  it('even if esbuild is suspended for a long time', async () => {
    await stripTypes(validSource, options);
    stopped = listServices();
    signal('SIGSTOP');
    const pending = stripTypes(validSource, options);
    await delay(4000);
    signal('SIGCONT');
    expect((await pending).code).toContain('const one = 1');
    expect(listServices()).toEqual(stopped);
  });
});

it('rejects source that hangs esbuild, even when a second, idle service is running', {
  timeout: 55_000,
}, async () => {
  await stop();
  // Starts a second service, which stays idle. Monitoring the wrong one would take a minute to time
  // out.
  transformSync(validSource, options);
  await expect(stripTypes(`${'x=>'.repeat(20_000)}1`, options)).rejects.toThrow(ParseTimeoutError);
});
