import { expect, it } from 'vitest';
import { RequestQueue } from './request-queue.ts';

it("fails pending and later requests with the reason once it's closed", async () => {
  const queue = new RequestQueue(() => {});
  const query = { question: { to: 'log collector', about: {} } };
  const waiting = queue.send(query);
  queue.close('the cluster is being stopped');
  expect(await waiting).toEqual({ id: 1, failed: 'the cluster is being stopped' });
  expect(await queue.send(query)).toEqual({ id: 2, failed: 'the cluster is being stopped' });
});

it('sends seated and non-HTTP requests in the order they became ready', () => {
  const queue = new RequestQueue(() => {});
  const web = { method: 'GET', url: '/api', headers: {}, body: '' };
  const seat = (id: number) => queue.deliver([], { responses: [], seated: [id], chunks: [] });
  for (let i = 0; i < 3; i++) void queue.send({ web });
  queue.announce(3);
  seat(3);
  void queue.send({ hangUp: 0 });
  void queue.send({ web });
  seat(1);
  void queue.send({ hangUp: 0 });
  seat(2);
  expect(queue.take(6).map(({ request }) => request.id)).toEqual([3, 4, 1, 5, 6, 2]);
});
