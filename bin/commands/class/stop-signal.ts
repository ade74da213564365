import { tellLine } from './tell-line.ts';

/** Ends long work when somebody wants the program to end: after what is under way, so that nothing is lost. */
export function listenForStop(): { readonly signal: AbortSignal; release(): void } {
  const stop = new AbortController();
  const interrupt = () => {
    // The next signal is not caught any more. It is needed where the database does not answer.
    process.off('SIGINT', interrupt).off('SIGTERM', interrupt);
    tellLine('Stopping after the current jobs finish. Press Ctrl+C again to stop immediately.');
    stop.abort();
  };
  process.on('SIGINT', interrupt).on('SIGTERM', interrupt);
  return {
    signal: stop.signal,
    release: () => void process.off('SIGINT', interrupt).off('SIGTERM', interrupt),
  };
}
