/**
 * Converts a stack trace to V8's format. Firefox and Safari write `put@store.ts:3:7` instead of
 * `at put (store.ts:3:7)`.
 */
export function asNodeStack(stack: string): string {
  return stack.replace(/^(\S[^@\n]*)?@(.+:\d+:\d+)$/gm, '    at $1 ($2)');
}

/** Even at their smallest, this many calls take more of the stack than a query does. */
const reservedCalls = 1000;

/**
 * Overflows the stack now if it's nearly full, so that the suite doesn't get the blame for a
 * learner's endless recursion. The sandbox's cheaper check, a call with many arguments, isn't enough
 * in Firefox.
 */
export function requireStackSpace(): void {
  try {
    descend(reservedCalls);
  } catch (cause) {
    // The original trace only shows `descend`, whereas this one reaches the learner's code.
    throw new RangeError('Maximum call stack size exceeded', { cause });
  }
}

function descend(calls: number): number {
  return calls === 0 ? 0 : 1 + descend(calls - 1);
}
