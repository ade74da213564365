import { PassThrough } from 'node:stream';
import { expect, it } from 'vitest';
import { joinStreams } from './join-streams.ts';

it('closes the target if the client disconnects before dialing completes', async () => {
  const [client, target] = [new PassThrough(), new PassThrough()];
  const dialed = new Promise<PassThrough>((resolve) => setTimeout(resolve, 10, target));
  client.destroy();
  await joinStreams(client, dialed);
  expect(target.destroyed).toBe(true);
});
