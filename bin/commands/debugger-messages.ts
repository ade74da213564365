import { UsageError } from '../../platform/index.ts';

/** Returns instructions for attaching a debugger to a waiting test. */
export function formatTestDebugInstructions(port: number): string {
  return `Waiting for a debugger on 127.0.0.1:${port}. Press Ctrl+C to stop.
  VS Code    choose "Attach to a waiting test" under Run and Debug; next time, just press F5
  Chrome     open chrome://inspect, Configure, add localhost:${port}
  terminal   node inspect 127.0.0.1:${port}
To pause at a line, add \`debugger;\` there and run this command again.
`;
}

/** Returns instructions for attaching a debugger to the live cluster. */
export function formatClusterDebugInstructions(port: number): string {
  return `You can attach a debugger to 127.0.0.1:${port} at any time:
  VS Code    choose "Attach to my cluster" under Run and Debug
  Chrome     open chrome://inspect, Configure, add localhost:${port}
  terminal   node inspect 127.0.0.1:${port}
A breakpoint in your files pauses the whole cluster, so kubectl will wait.
`;
}

/** Shown when the cluster is running but wasn't started in debug mode. */
export const notInDebugModeMessage =
  "The cluster wasn't started in debug mode. To attach a debugger, run `npx course cluster down`, then `up --debug` again.\n";

/**
 * Returns an error handler that turns a failure to listen on the port into a UsageError, and
 * rethrows anything else.
 */
export function rethrowPortError(port: number): (error: NodeJS.ErrnoException) => never {
  return (error) => {
    if (error.code !== 'EADDRINUSE' && error.code !== 'EACCES') throw error;
    throw new UsageError(
      `Can't listen on port ${port}: ${error.code === 'EACCES' ? 'permission denied' : 'another program is using it, possibly another debugger'}.`,
      `Stop that program, or choose another port: --port ${port + 10}`,
    );
  };
}
