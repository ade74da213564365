/**
 * Converts a stack trace to V8's format. Firefox and Safari write `put@store.ts:3:7` instead of
 * `at put (store.ts:3:7)`.
 */
export function asNodeStack(stack: string): string {
  return stack.replace(/^(\S[^@\n]*)?@(.+:\d+:\d+)$/gm, '    at $1 ($2)');
}
