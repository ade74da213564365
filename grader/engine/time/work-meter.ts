/**
 * Converts time that code has just spent running into milliseconds of work. The result is never
 * more than `elapsedMs`, but it may arrive with a later call.
 */
export type WorkMeter = (elapsedMs: number) => number;

/**
 * Creates a replacement for CPU time, for code that only has a wall clock. The meter spends a
 * `share` of the elapsed time on a benchmark, and scales that time by how far the benchmark got. A
 * slow device, a busy one and a throttled tab all hold it back as much as the code being measured.
 *
 * Scenes send this function to a sandbox as source text, so it can't use anything outside itself,
 * or declare named functions, which a bundler would wrap in a helper.
 */
export function createWorkMeter(now: () => number, share = 0.1): WorkMeter {
  // The benchmark is native code, so it needs no warm-up and can't be optimized away.
  const { parse, stringify } = JSON;
  const text = stringify(Array(20).fill({ name: 'web', labels: { app: 'web' }, ready: true }));
  // The speed of an idle core in a modest server. A faster device is charged its wall-clock time.
  const roundsPerMs = 30;
  // Some browsers round their clock to a millisecond.
  const minSampleMs = 4;
  // A longer gap may mean that the tab was frozen or the machine was asleep.
  const maxGapMs = 250;
  let dueMs = 0;
  return (elapsedMs) => {
    dueMs += Math.min(elapsedMs, maxGapMs) * share;
    if (dueMs < minSampleMs) return 0;
    const sampleMs = dueMs;
    const start = now();
    let rounds = 0;
    let spentMs = 0;
    for (; spentMs < sampleMs; spentMs = now() - start) {
      parse(text);
      rounds += 1;
    }
    // A sample that overruns delays the next one, or short samples would miss most of the waiting.
    dueMs = -Math.min(spentMs - sampleMs, maxGapMs);
    return Math.min(rounds / roundsPerMs, sampleMs) / share;
  };
}
