import { format } from 'node:util';

const methods = ['log', 'info', 'warn', 'error', 'debug'] as const;

/**
 * Redirects console output to the log, so that it can't corrupt the frame. Returns a function that
 * restores the console.
 */
export function sendConsoleToLog(write: (text: string) => void): () => void {
  const originals = methods.map((name) => [name, console[name]] as const);
  for (const name of methods) console[name] = (...values: unknown[]) => write(format(...values));
  return () => {
    for (const [name, method] of originals) console[name] = method;
  };
}
