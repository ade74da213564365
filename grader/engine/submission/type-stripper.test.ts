import { setTimeout as delay } from 'node:timers/promises';
import { stop, transformSync } from 'esbuild';
import { afterEach, describe, expect, it } from 'vitest';
import { childrenNamed } from '../../sandbox/process-tree.ts';
import { NeverEnds, stripTypes } from './type-stripper.ts';

const options = { loader: 'ts', logLevel: 'silent' } as const;
const good = 'export const one: number = 1;';
const listServices = () => childrenNamed(process.pid, 'esbuild');

describe.runIf(process.platform === 'linux')('a good text is read', () => {
  let stopped: number[] = [];
  const signal = (name: NodeJS.Signals) => {
    for (const pid of stopped) process.kill(pid, name);
  };
  afterEach(() => signal('SIGCONT'));

  it('however long the machine stands still meanwhile', async () => {
    await stripTypes(good, options);
    stopped = listServices();
    signal('SIGSTOP');
    const reading = stripTypes(good, options);
    await delay(4000);
    signal('SIGCONT');
    expect((await reading).code).toContain('const one = 1');
    expect(listServices()).toEqual(stopped);
  });
});

it('a text that keeps the reader busy for ever is refused, also beside an idle reader', {
  timeout: 55_000,
}, async () => {
  await stop();
  // Starts a service of its own, which stays. Who watches that one gives up after a minute.
  transformSync(good, options);
  await expect(stripTypes(`${'x=>'.repeat(20_000)}1`, options)).rejects.toThrow(NeverEnds);
});
