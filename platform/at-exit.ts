import { onExit } from 'signal-exit';

/**
 * Runs `cleanUp` when the process exits, or when a signal is about to kill it. Returns a function
 * that removes the hook.
 */
export function atExit(cleanUp: () => void): () => void {
  const removeSignalHook = onExit((_, signal) => {
    if (signal) cleanUp();
  });
  // The library can miss a normal exit, because Ink's older copy of it undoes its patches.
  process.prependListener('exit', cleanUp);
  return () => {
    removeSignalHook();
    process.off('exit', cleanUp);
  };
}
