/** The longest delay that `setTimeout` accepts. */
const maxTimerMs = 2 ** 31 - 1;

/** Rejects with ETIMEDOUT if the work takes longer than `ms`. Undefined or 0 means no deadline. */
export function withDeadline<T>(work: Promise<T>, ms: number | undefined): Promise<T> {
  if (!ms) return work;
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(createTimeoutError()), Math.min(ms, maxTimerMs));
    work.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}

export function createTimeoutError(): Error {
  return Object.assign(new Error('timed out'), { code: 'ETIMEDOUT' });
}
