import { logStatus } from './log-status.ts';

/**
 * Returns a signal that aborts on the first SIGINT or SIGTERM, so that long-running work can finish
 * its current jobs and lose nothing.
 */
export function listenForStop(): { readonly signal: AbortSignal; release(): void } {
  const controller = new AbortController();
  const interrupt = () => {
    // Let a second signal kill the process, in case the database isn't responding.
    process.off('SIGINT', interrupt).off('SIGTERM', interrupt);
    logStatus('Stopping after the current jobs finish. Press Ctrl+C again to stop immediately.');
    controller.abort();
  };
  process.on('SIGINT', interrupt).on('SIGTERM', interrupt);
  return {
    signal: controller.signal,
    release: () => void process.off('SIGINT', interrupt).off('SIGTERM', interrupt),
  };
}
