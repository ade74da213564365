import { expect, it } from 'vitest';
import { PodProcess } from './pod-process.ts';

/** A keeper whose command ends so soon that its input does not come across any more. */
const hasty = `
  process.send({ news: 'ready' });
  process.on('message', ({ id }) => {
    process.send({ news: 'stream', id, name: 'stdin' });
    process.send({ news: 'ended', id, exitCode: 0 });
    process.send({ news: 'running', id, pid: 2 });
  });
  process.on('disconnect', () => process.exit());
`;

it('a command that ends at once can still be told that nobody talks to it', async () => {
  const pod = new PodProcess({
    command: [process.execPath, '-e', hasty],
    program: import.meta.filename,
    onCall: () => {},
    onDatagrams: () => {},
  });
  await pod.ready;
  const { stdin, exitCode } = await pod.run({
    room: 'main',
    command: ['true'],
    env: {},
    folder: '/',
    terminal: false,
  });
  stdin.end('nobody hears this');
  expect(await exitCode).toBe(0);
  await pod.end();
});
