import { PassThrough } from 'node:stream';
import { expect, it } from 'vitest';
import { joinStreams } from './join-streams.ts';
import { NoPodError } from './no-pod-error.ts';

it('closes the target if the client disconnects before dialing completes', async () => {
  const client = new PassThrough();
  const target = new PassThrough();
  const dialed = new Promise<PassThrough>((resolve) => setTimeout(resolve, 10, target));
  client.destroy();
  await joinStreams(client, dialed);
  expect(target.destroyed).toBe(true);
});

it('disconnects a client that kube-proxy rejects, and ignores one that it drops', async () => {
  const rejected = new PassThrough();
  const dropped = new PassThrough();
  await joinStreams(rejected, Promise.reject(new NoPodError('refused')));
  await joinStreams(dropped, Promise.reject(new NoPodError('dropped', true)));
  expect([rejected.destroyed, dropped.destroyed]).toEqual([true, false]);
  dropped.destroy();
});
