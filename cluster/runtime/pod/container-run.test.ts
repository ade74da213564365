import { PassThrough } from 'node:stream';
import { expect, it } from 'vitest';
import type { MachineEvent } from '#kubernetes-logic';
import type { LogWriter } from '../log/log-writer.ts';
import type { ContainerImage } from './container-image.ts';
import { ContainerRun } from './container-run.ts';
import type { PodProcess } from './pod-process.ts';

const log = { capture: async () => {}, close: () => {} } as unknown as LogWriter;
const plan = { getIdentity: () => ({}) };
const image = { ports: {}, prepare: async () => plan, release() {} } as unknown as ContainerImage;

/**
 * Runs a container that exits either immediately or after its start is reported. Returns the event
 * types, grouped by the tick they were emitted in.
 *
 * `stdin` sets the container's field of that name. It matters because `kubectl run -i` attaches as
 * soon as it sees the start, and fails if the container has exited by then.
 */
async function collectEvents(
  stdin: boolean,
  exits: 'at once' | 'later',
): Promise<MachineEvent['type'][][]> {
  let exit = (_: number) => {};
  const exitCode = new Promise<number>((resolve) => {
    exit = resolve;
  });
  if (exits === 'at once') exit(0);
  const ticks: MachineEvent['type'][][] = [];
  let isSameTick = false;
  const streams = { stdin: new PassThrough(), stdout: new PassThrough() };
  const running = { ...streams, exitCode, getTerminationMessage: () => undefined };
  const pod = {
    ready: Promise.resolve(),
    createRootfs() {},
    run: async () => running,
  } as unknown as PodProcess;
  const run = new ContainerRun('one', { name: 'app', stdin }, image, log, ({ type }) => {
    if (!isSameTick) ticks.push([]);
    isSameTick = true;
    queueMicrotask(() => {
      isSameTick = false;
    });
    ticks.at(-1)!.push(type);
    setImmediate(exit, 0);
  });
  await run.execute(pod, { files: [], shared: {} });
  return ticks;
}

it('reports the start and an immediate exit in the same tick only if the container has stdin', async () => {
  expect(await collectEvents(true, 'at once')).toEqual([['started', 'ended']]);
  expect(await collectEvents(false, 'at once')).toEqual([['started'], ['ended']]);
});

it('reports the start before the exit if a container with stdin keeps running', async () => {
  expect(await collectEvents(true, 'later')).toEqual([['started'], ['ended']]);
});

it.each([
  ['1Ki', 1024],
  ['0', Infinity],
  ['0Mi', Infinity],
])('a memory limit of %s allows %d bytes', (memory, bytes) => {
  const container = { name: 'app', image: 'web:1', resources: { limits: { memory } } };
  expect(new ContainerRun('id', container, image, {} as LogWriter, () => {}).memoryLimit).toBe(
    bytes,
  );
});
