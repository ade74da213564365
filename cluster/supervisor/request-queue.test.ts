import { expect, it } from 'vitest';
import { RequestQueue } from './request-queue.ts';

it('whoever waits for an answer when the cluster stops, or asks later, hears that it stops', async () => {
  const queue = new RequestQueue(() => {});
  const question = { question: { to: 'log collector', about: {} } };
  const waiting = queue.ask(question);
  queue.close('the cluster is being stopped');
  expect(await waiting).toEqual({ id: 1, failed: 'the cluster is being stopped' });
  expect(await queue.ask(question)).toEqual({ id: 2, failed: 'the cluster is being stopped' });
});
