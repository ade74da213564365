import { expect, it } from 'vitest';
import type { CoreRequest } from './exchange.ts';
import { OpenStreams } from './open-streams.ts';

const requestFor = (id: number): CoreRequest => ({ id, etcd: { call: 'watch', key: `key ${id}` } });

it('ends only the stream that threw, and sends the error to its client', () => {
  const streams = new OpenStreams();
  const methods = { ended: () => false, stop: () => {}, fail: (message: string) => message };
  const broken = () => {
    throw new Error('no such revision');
  };
  streams.add(requestFor(1), { ...methods, read: broken });
  streams.add(requestFor(2), { ...methods, read: () => 'news' });
  const errors: unknown[] = [];
  const read = () => streams.read((request, error) => errors.push([request.id, String(error)]));
  expect(read()).toEqual([
    { id: 1, text: 'a cluster component failed: no such revision', ended: true },
    { id: 2, text: 'news', ended: false },
  ]);
  expect(read()).toEqual([{ id: 2, text: 'news', ended: false }]);
  expect(errors).toEqual([[1, 'Error: no such revision']]);
});
