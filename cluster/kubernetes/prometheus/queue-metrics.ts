import type { WorkQueue } from 'course/kit';
import type { Meter } from './meter.ts';

/** From 10 nanoseconds to 10 seconds. Repeated multiplication reproduces upstream's rounding. */
const buckets = [1e-8];
while (buckets.length < 10) buckets.push(buckets.at(-1)! * 10);

/**
 * Wraps a work queue to record metrics under a name, replacing any earlier queue with that name.
 */
export type MeasureQueue = (name: string, queue: WorkQueue) => WorkQueue;

/** Upstream: component-base v0.32, metrics/prometheus/workqueue/metrics.go, and client-go util/workqueue. */
export function measureQueues(meter: Meter): MeasureQueue {
  const { registry } = meter;
  const queues = new Map<string, WorkQueue>();
  const labelNames = ['name'] as const;
  registry.gauge('workqueue_depth', 'Keys currently waiting for a worker.', labelNames, () =>
    [...queues].map(([name, queue]) => [{ name }, queue.length()] as const),
  );
  const count = (name: string, help: string) => registry.counter(name, help, labelNames);
  const time = (name: string, help: string) => registry.histogram(name, help, labelNames, buckets);
  const adds = count('workqueue_adds_total', 'Keys added to the queue.');
  const retries = count('workqueue_retries_total', 'Keys requeued with a delay.');
  const queueDuration = time(
    'workqueue_queue_duration_seconds',
    'Seconds a key spent in the queue.',
  );
  const workDuration = time('workqueue_work_duration_seconds', 'Seconds spent processing a key.');

  return (name, queue) => {
    const labels = { name };
    queues.set(name, queue);
    for (const metric of [adds, retries, queueDuration, workDuration]) metric.add(labels, 0);
    const addedAt = new Map<string, number>();
    const dueAt = new Map<string, number>();
    const dequeuedAt = new Map<string, number>();
    const recordAdd = (key: string) => {
      if (addedAt.has(key)) return;
      addedAt.set(key, meter.now());
      adds.add(labels);
    };
    // A delayed key is only observed when it's dequeued. Only the queue knows when a backoff ended,
    // so that wait isn't timed.
    const recordDequeue = (key: string) => {
      const now = meter.now();
      const added = addedAt.get(key);
      const due = dueAt.get(key);
      const since = added ?? due;
      if (added === undefined) adds.add(labels);
      if (added === undefined || (due ?? now) <= now) dueAt.delete(key);
      if (since !== undefined) queueDuration.observe(labels, meter.secondsSince(since));
      addedAt.delete(key);
      dequeuedAt.set(key, now);
    };
    return {
      add(key) {
        queue.add(key);
        recordAdd(key);
      },
      addAfter(key, ms) {
        queue.addAfter(key, ms);
        retries.add(labels);
        if (ms <= 0) recordAdd(key);
        else dueAt.set(key, Math.min(meter.now() + ms, dueAt.get(key) ?? Infinity));
      },
      addRateLimited(key) {
        queue.addRateLimited(key);
        retries.add(labels);
      },
      get() {
        const key = queue.get();
        if (key !== undefined) recordDequeue(key);
        return key;
      },
      done(key) {
        const since = dequeuedAt.get(key);
        if (since !== undefined) workDuration.observe(labels, meter.secondsSince(since));
        dequeuedAt.delete(key);
        queue.done(key);
      },
      forget: (key) => queue.forget(key),
      numRequeues: (key) => queue.numRequeues(key),
      length: () => queue.length(),
    };
  };
}
