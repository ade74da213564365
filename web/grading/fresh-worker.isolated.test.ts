import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { WorkerProgress, WorkerResult } from '../worker/protocol.ts';
import { FreshWorker } from './fresh-worker.ts';

vi.mock('../frame/site-url.ts', () => ({ assetUrl: String }));

let workers: FakeWorker[];

class FakeWorker {
  onmessage = (_: { data: WorkerProgress | WorkerResult }) => {};
  readonly postMessage = vi.fn();
  readonly terminate = vi.fn();

  constructor() {
    workers.push(this);
  }
}

beforeEach(() => {
  workers = [];
  vi.useFakeTimers();
  vi.stubGlobal('Worker', FakeWorker);
});

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

/** Sends a command to a worker that says nothing for an hour after it has loaded. */
async function startSilentWorker() {
  const result = FreshWorker.take().send({ inputs: [] }, { timeLimitMs: 3000 });
  workers[0]!.onmessage({ data: { type: 'alive' } });
  await vi.advanceTimersByTimeAsync(3_600_000);
  return { result, worker: workers[0]!, pacer: workers[1]! };
}

it('waits for a silent worker as long as another one makes no progress either', async () => {
  const { result, worker, pacer } = await startSilentWorker();
  worker.onmessage({ data: { type: 'alive' } });
  worker.onmessage({ data: { type: 'answer', text: '1' } });
  expect(await result).toEqual({ type: 'answer', text: '1' });
  expect(pacer.terminate).toHaveBeenCalled();
  expect(vi.getTimerCount()).toBe(0);
});

it("gives up on a silent worker once another one has done the limit's worth of work", async () => {
  const { result, pacer } = await startSilentWorker();
  expect(pacer.postMessage).toHaveBeenCalledWith({ spinMs: 3000 });
  pacer.onmessage({ data: { type: 'spun' } });
  expect(await result).toBe('silent');
  expect(pacer.terminate).toHaveBeenCalled();
});
