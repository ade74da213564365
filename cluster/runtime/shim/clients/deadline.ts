/** A timer cannot wait longer. */
const longestMs = 2 ** 31 - 1;

/** Rejects with the code ETIMEDOUT if something takes longer. Without a time, or with 0, it waits for ever. */
export function withDeadline<T>(work: Promise<T>, ms: number | undefined): Promise<T> {
  if (!ms) return work;
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(timedOut()), Math.min(ms, longestMs));
    work.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}

/** The error of something that took too long. */
export function timedOut(): Error {
  return Object.assign(new Error('timed out'), { code: 'ETIMEDOUT' });
}
