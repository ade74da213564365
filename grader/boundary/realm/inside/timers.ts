/**
 * Timers that never fire. The sandbox blocks between requests and never returns to the event loop,
 * so deferred work, including microtasks, wouldn't run anyway.
 */
export const timers = {
  setTimeout: createTimer,
  setInterval: createTimer,
  setImmediate: createTimer,
  clearTimeout: noop,
  clearInterval: noop,
  clearImmediate: noop,
  queueMicrotask: noop,
};

export function noop(): void {}

function createTimer(): object {
  const timer = { ref: () => timer, unref: () => timer, hasRef: () => true };
  return timer;
}
