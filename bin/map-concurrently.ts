/**
 * Maps items in order with limited concurrency. Returns one promise per item, so that early results
 * can be reported while later ones are still running.
 */
export function mapConcurrently<T, R>(
  items: readonly T[],
  concurrency: number,
  work: (item: T) => Promise<R>,
): Promise<R>[] {
  let freeSlots = concurrency;
  const waiting: (() => void)[] = [];
  const results = items.map(async (item) => {
    if (freeSlots > 0) freeSlots -= 1;
    else await new Promise<void>((resolve) => waiting.push(resolve));
    try {
      return await work(item);
    } finally {
      const next = waiting.shift();
      if (next) next();
      else freeSlots += 1;
    }
  });
  // Avoid unhandled rejections. A caller that awaits the results in order still sees each failure.
  for (const result of results) result.catch(() => {});
  return results;
}
