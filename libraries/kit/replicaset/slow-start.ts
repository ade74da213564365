/** The number of times the work succeeded, and the first error it threw. */
export interface Started {
  readonly done: number;
  readonly error?: unknown;
}

/**
 * Calls `work` up to `count` times, in batches of 1, 2, 4, 8 and so on. If a call throws, the current batch finishes but no
 * new batch starts.
 * Upstream: kubernetes v1.32, pkg/controller/replicaset/replica_set.go, slowStartBatch.
 */
export function slowStart(count: number, work: () => void): Started {
  let done = 0;
  for (let size = 1, remaining = count; remaining > 0; remaining -= size, size *= 2) {
    const errors: unknown[] = [];
    for (let i = 0; i < Math.min(size, remaining); i++) {
      try {
        work();
        done += 1;
      } catch (error) {
        errors.push(error);
      }
    }
    if (errors.length > 0) return { done, error: errors[0] };
  }
  return { done };
}
