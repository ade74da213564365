import { expect, it } from 'vitest';
import { PodProcess } from './pod-process.ts';

/** A fake shim whose command exits before its stdin can be handed over. */
const quickExitShim = `
  process.send({ type: 'ready' });
  process.on('message', ({ id }) => {
    process.send({ type: 'stream', id, name: 'stdin' });
    process.send({ type: 'ended', id, exitCode: 0 });
    process.send({ type: 'running', id, pid: 2 });
  });
  process.on('disconnect', () => process.exit());
`;

/**
 * A fake shim that sends a stream for a request that has already failed. This can also happen when
 * a stream is read after the shim exits.
 */
const lateStreamShim = `
  const net = require('node:net');
  process.on('message', ({ id }) => {
    const server = net.createServer((socket) => {
      process.send({ type: 'failed', id, message: 'no such program' });
      process.send({ type: 'stream', id, name: 'stdout' }, socket);
    });
    server.listen(0, '127.0.0.1', () => {
      net.connect(server.address().port, '127.0.0.1').resume().on('close', () => process.exit());
    });
  });
  process.send({ type: 'ready' });
`;

const command = {
  container: 'main',
  command: ['true'],
  env: {},
  folder: '/',
  user: { uid: 0, gid: 0 },
  terminal: false,
  stdin: true,
};

async function startPod(shimSource: string): Promise<PodProcess> {
  const pod = new PodProcess({
    command: [process.execPath, '-e', shimSource],
    program: import.meta.filename,
    onConnection: () => {},
    onDatagrams: () => {},
  });
  await pod.ready;
  return pod;
}

it('closes a stream that arrives after its request has failed', async () => {
  const pod = await startPod(lateStreamShim);
  await expect(pod.run(command)).rejects.toThrow('no such program');
  // The fake shim exits when its stream is closed.
  await expect.poll(() => pod.isAlive).toBe(false);
});

it('allows closing the stdin of a command that exits immediately', async () => {
  const pod = await startPod(quickExitShim);
  const { stdin, exitCode } = await pod.run(command);
  stdin.end('unread input');
  expect(await exitCode).toBe(0);
  await pod.stop();
});

it('rejects a command once its process has exited, even if the channel is still open', async () => {
  // Like a shim whose bubblewrap was killed, this process outlives its parent and keeps the channel.
  const pod = await startPod(`
    require('node:child_process').spawn('cat', { stdio: [3, 'ignore', 'ignore'] });
    process.send({ type: 'ready' }, () => process.exit());
  `);
  await pod.exited;
  expect(pod.isAlive).toBe(false);
  await expect(pod.run(command)).rejects.toThrow('the Pod has stopped');
});
