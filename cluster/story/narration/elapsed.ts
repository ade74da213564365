/** Shorter waits aren't mentioned. */
const minWaitMs = 10_000;

/** Prefixes a sentence that starts with `The` with how long nothing happened before it. */
export function prefixWithWait(ms: number, sentence: string): string {
  if (ms < minWaitMs) return sentence;
  return `After ${formatWait(Math.round(ms / 1000))}, ${sentence.charAt(0).toLowerCase()}${sentence.slice(1)}`;
}

/** Formats a wait as `40 seconds` or `5 minutes`. */
function formatWait(seconds: number): string {
  return seconds < 120 ? `${seconds} seconds` : `${Math.round(seconds / 60)} minutes`;
}
