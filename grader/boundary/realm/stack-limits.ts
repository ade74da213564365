/** Enough frames to see a recursion beneath a deep call into the kit. V8's default is 10. */
export const stackTraceLimit = 100;

// Captured before a learner's file loads and can replace it.
const { apply } = Reflect;
/** As arguments, these take up 16 kB of the stack. */
const padding: readonly number[] = Array(2048).fill(0);

/**
 * Overflows the stack now if it's nearly full. An overflow halfway through a query would leave the
 * response unread, and the two sides out of step.
 */
export function requireStackSpace(): void {
  apply(() => {}, undefined, padding);
}
