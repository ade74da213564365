import { UsageError } from '../../platform/index.ts';
import { msg, t } from '../../text/messages.ts';

/** Returns instructions for attaching a debugger to a waiting test. */
export function formatTestDebugInstructions(port: number): string {
  return t(
    'Waiting for a debugger on 127.0.0.1:{port}. Press Ctrl+C to stop.\n  VS Code    choose "Attach to a waiting test" under Run and Debug; next time, just press F5\n  Chrome     open chrome://inspect, Configure, add localhost:{port}\n  terminal   node inspect 127.0.0.1:{port}\nTo pause at a line, add `debugger;` there and run this command again.\n',
    { port },
  );
}

/** Returns instructions for attaching a debugger to the live cluster. */
export function formatClusterDebugInstructions(port: number): string {
  return t(
    'You can attach a debugger to 127.0.0.1:{port} at any time:\n  VS Code    choose "Attach to my cluster" under Run and Debug\n  Chrome     open chrome://inspect, Configure, add localhost:{port}\n  terminal   node inspect 127.0.0.1:{port}\nA breakpoint in your files pauses the whole cluster, so kubectl will wait.\n',
    { port },
  );
}

/** Shown when the cluster is running but wasn't started in debug mode. */
export const notInDebugModeMessage = msg(
  "The cluster wasn't started in debug mode. To attach a debugger, run `npx course cluster down`, then `up --debug` again.\n",
);

/**
 * Returns an error handler that turns a failure to listen on the port into a UsageError, and
 * rethrows anything else.
 */
export function rethrowPortError(port: number): (error: NodeJS.ErrnoException) => never {
  return (error) => {
    if (error.code !== 'EADDRINUSE' && error.code !== 'EACCES') throw error;
    throw new UsageError(
      error.code === 'EACCES'
        ? t("Can't listen on port {port}: permission denied.", { port })
        : t(
            "Can't listen on port {port}: another program is using it, possibly another debugger.",
            { port },
          ),
      t('Stop that program, or choose another port: --port {port}', { port: port + 10 }),
    );
  };
}
