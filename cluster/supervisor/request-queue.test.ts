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

it('in a flood, requests of other kinds and those with a seat go in the order in which they were ready', () => {
  const queue = new RequestQueue(() => {});
  const web = { method: 'GET', url: '/api', headers: {}, body: '' };
  const call = (id: number) => queue.deliver([], { responses: [], seated: [id], chunks: [] });
  for (let i = 0; i < 3; i++) void queue.ask({ web });
  queue.announce(3);
  call(3);
  void queue.ask({ hangUp: 0 });
  void queue.ask({ web });
  call(1);
  void queue.ask({ hangUp: 0 });
  call(2);
  expect(queue.take(6).map(({ request }) => request.id)).toEqual([3, 4, 1, 5, 6, 2]);
});
