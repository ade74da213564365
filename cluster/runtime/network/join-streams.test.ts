import { PassThrough } from 'node:stream';
import { expect, it } from 'vitest';
import { joinStreams } from './join-streams.ts';

it('a caller who has gone before anybody answers leaves no open connection', async () => {
  const [caller, called] = [new PassThrough(), new PassThrough()];
  const dialed = new Promise<PassThrough>((resolve) => setTimeout(resolve, 10, called));
  caller.destroy();
  await joinStreams(caller, dialed);
  expect(called.destroyed).toBe(true);
});
