import { PassThrough } from 'node:stream';
import { expect, it } from 'vitest';
import type { MachineEvent } from '../../../exercises/small-cluster/node/machine.ts';
import type { LogWriter } from '../log/log-writer.ts';
import type { Command } from '../shim/messages.ts';
import { ContainerRun } from './container-run.ts';
import type { PodProcess } from './pod-process.ts';

const log = { take: async () => {}, close: () => {} } as unknown as LogWriter;

/** Runs a container whose command ends at once, or after its start is told, and gives what is told, a list for each moment. */
async function live(stdin: boolean, ends: 'at once' | 'later'): Promise<MachineEvent['news'][][]> {
  let end = (_: number) => {};
  const exitCode = new Promise<number>((resolve) => {
    end = resolve;
  });
  if (ends === 'at once') end(0);
  const moments: MachineEvent['news'][][] = [];
  let isSameMoment = false;
  const streams = { stdin: new PassThrough(), stdout: new PassThrough() };
  const running = { ...streams, exitCode, lastWords: () => undefined };
  const pod = { ready: Promise.resolve(), run: async () => running } as unknown as PodProcess;
  const run = new ContainerRun('one', { name: 'app', stdin }, log, ({ news }) => {
    if (!isSameMoment) moments.push([]);
    isSameMoment = true;
    queueMicrotask(() => {
      isSameMoment = false;
    });
    moments.at(-1)!.push(news);
    setImmediate(end, 0);
  });
  await run.live(pod, {} as Command);
  return moments;
}

it('a container that people want to join tells its start together with its end, if that is near', async () => {
  expect(await live(true, 'at once')).toEqual([['started', 'ended']]);
  expect(await live(false, 'at once')).toEqual([['started'], ['ended']]);
});

it('a container that waits for people tells its start before its end', async () => {
  expect(await live(true, 'later')).toEqual([['started'], ['ended']]);
});

it.each([
  ['1Ki', 1024],
  ['0', Infinity],
  ['0Mi', Infinity],
])('a memory limit of %s allows %d bytes', (memory, bytes) => {
  const container = { name: 'app', image: 'web:1', resources: { limits: { memory } } };
  expect(new ContainerRun('id', container, {} as LogWriter, () => {}).memoryLimit).toBe(bytes);
});
