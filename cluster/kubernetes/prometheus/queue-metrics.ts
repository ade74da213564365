import type { WorkQueue } from 'course/kit';
import type { Meter } from './meter.ts';

/** From 10 nanoseconds to 10 seconds. Multiplying gives the same rounding as upstream. */
const buckets = [1e-8];
while (buckets.length < 10) buckets.push(buckets.at(-1)! * 10);

/** Gives the same queue, measured under a name. It takes the place of an earlier queue of that name. */
export type MeasureQueue = (name: string, queue: WorkQueue) => WorkQueue;

/** Upstream: component-base v0.32, metrics/prometheus/workqueue/metrics.go, and client-go util/workqueue. */
export function measureQueues(meter: Meter): MeasureQueue {
  const { registry } = meter;
  const queues = new Map<string, WorkQueue>();
  const by = ['name'] as const;
  registry.gauge('workqueue_depth', 'Keys currently waiting for a worker.', by, () =>
    [...queues].map(([name, queue]) => [{ name }, queue.length()] as const),
  );
  const count = (name: string, help: string) => registry.counter(name, help, by);
  const time = (name: string, help: string) => registry.histogram(name, help, by, buckets);
  const adds = count('workqueue_adds_total', 'Keys added to the queue.');
  const retries = count('workqueue_retries_total', 'Keys requeued with a delay.');
  const waited = time('workqueue_queue_duration_seconds', 'Seconds a key spent in the queue.');
  const worked = time('workqueue_work_duration_seconds', 'Seconds spent processing a key.');

  return (name, queue) => {
    const labels = { name };
    queues.set(name, queue);
    for (const metric of [adds, retries, waited, worked]) metric.add(labels, 0);
    const addedAt = new Map<string, number>();
    const dueAt = new Map<string, number>();
    const takenAt = new Map<string, number>();
    const noteAdd = (key: string) => {
      if (addedAt.has(key)) return;
      addedAt.set(key, meter.now());
      adds.add(labels);
    };
    // A key that was put off shows only when it is taken. Only the queue knows when a back-off ended, so that wait is not timed.
    const noteTaken = (key: string) => {
      const [now, added, due] = [meter.now(), addedAt.get(key), dueAt.get(key)];
      const since = added ?? due;
      if (added === undefined) adds.add(labels);
      if (added === undefined || (due ?? now) <= now) dueAt.delete(key);
      if (since !== undefined) waited.observe(labels, meter.secondsSince(since));
      addedAt.delete(key);
      takenAt.set(key, now);
    };
    return {
      add(key) {
        queue.add(key);
        noteAdd(key);
      },
      addAfter(key, ms) {
        queue.addAfter(key, ms);
        retries.add(labels);
        if (ms <= 0) noteAdd(key);
        else dueAt.set(key, Math.min(meter.now() + ms, dueAt.get(key) ?? Infinity));
      },
      addRateLimited(key) {
        queue.addRateLimited(key);
        retries.add(labels);
      },
      get() {
        const key = queue.get();
        if (key !== undefined) noteTaken(key);
        return key;
      },
      done(key) {
        const since = takenAt.get(key);
        if (since !== undefined) worked.observe(labels, meter.secondsSince(since));
        takenAt.delete(key);
        queue.done(key);
      },
      forget: (key) => queue.forget(key),
      numRequeues: (key) => queue.numRequeues(key),
      length: () => queue.length(),
    };
  };
}
