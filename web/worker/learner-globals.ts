import { outputStream, printValue, timers } from '../../grader/browser.ts';

/** What a learner's file has in a box, where a worker has something else or nothing. */
export const learnerGlobals: Readonly<Record<string, unknown>> = {
  ...timers,
  global: globalThis,
  process: { env: {}, stdout: outputStream, stderr: outputStream },
  // Ordinary names in a learner's code, which must not reach the worker's functions when they are not declared.
  close: undefined,
  postMessage: undefined,
  fetch: undefined,
};

/** What a method of `console` prints. */
export function formatPrinted(method: string, items: readonly unknown[]): string {
  if (method === 'groupEnd' || (method === 'assert' && items[0])) return '';
  const print = (item: unknown) =>
    typeof item === 'string' ? item : printValue(item, { limit: 2000 });
  return `${items.map(print).join(' ')}\n`;
}
