import { outputStream, printValue, timers } from '../../grader/browser.ts';

/**
 * Overrides for the worker's globals, so that learner code sees the same ones as in a real sandbox.
 */
export const learnerGlobals: Readonly<Record<string, unknown>> = {
  ...timers,
  global: globalThis,
  process: { env: {}, stdout: outputStream, stderr: outputStream },
  // These are common variable names, so an undeclared use must not reach the worker's own
  // functions.
  close: undefined,
  postMessage: undefined,
  fetch: undefined,
};

/** Formats the output of a `console` method. */
export function formatConsoleOutput(method: string, items: readonly unknown[]): string {
  if (method === 'groupEnd' || (method === 'assert' && items[0])) return '';
  const print = (item: unknown) =>
    typeof item === 'string' ? item : printValue(item, { limit: 2000 });
  return `${items.map(print).join(' ')}\n`;
}
