/** Shorter waits are not worth a word. */
const shortest = 10_000;

/** A sentence that begins with `The`, and how long nothing was told before it. */
export function afterWait(ms: number, sentence: string): string {
  if (ms < shortest) return sentence;
  return `After ${waitText(Math.round(ms / 1000))}, ${sentence.charAt(0).toLowerCase()}${sentence.slice(1)}`;
}

/** `40 seconds`, `5 minutes` */
function waitText(seconds: number): string {
  return seconds < 120 ? `${seconds} seconds` : `${Math.round(seconds / 60)} minutes`;
}
