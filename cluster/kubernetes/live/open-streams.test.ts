import { expect, it } from 'vitest';
import type { Request } from './exchange.ts';
import { OpenStreams } from './open-streams.ts';

const requestFor = (id: number): Request => ({ id, etcd: { call: 'watch', key: `key ${id}` } });

it('a part that throws ends only the answer in which it threw, and its client hears why', () => {
  const streams = new OpenStreams();
  const calls = { ended: () => false, stop: () => {}, fail: (message: string) => message };
  const broken = () => {
    throw new Error('no such revision');
  };
  streams.add(requestFor(1), { ...calls, read: broken });
  streams.add(requestFor(2), { ...calls, read: () => 'news' });
  const faults: unknown[] = [];
  const read = () => streams.read((request, error) => faults.push([request.id, String(error)]));
  expect(read()).toEqual([
    { id: 1, text: 'a cluster component failed: no such revision', ended: true },
    { id: 2, text: 'news', ended: false },
  ]);
  expect(read()).toEqual([{ id: 2, text: 'news', ended: false }]);
  expect(faults).toEqual([[1, 'Error: no such revision']]);
});
