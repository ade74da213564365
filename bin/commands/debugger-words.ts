import { UsageError } from '../../platform/index.ts';

/** What somebody does to connect a debugger at this port. */
export function tellHowToConnect(port: number): string {
  return `Waiting for a debugger on 127.0.0.1:${port}. Press Ctrl+C to stop.
  VS Code    choose "Attach to a waiting test" under Run and Debug; next time, just press F5
  Chrome     open chrome://inspect, Configure, add localhost:${port}
  terminal   node inspect 127.0.0.1:${port}
To pause at a line, add \`debugger;\` there and run this command again.
`;
}

/** The same for a live cluster. */
export function clusterDebuggerText(port: number): string {
  return `You can attach a debugger to 127.0.0.1:${port} at any time:
  VS Code    choose "Attach to my cluster" under Run and Debug
  Chrome     open chrome://inspect, Configure, add localhost:${port}
  terminal   node inspect 127.0.0.1:${port}
A breakpoint in your files pauses the whole cluster, so kubectl will wait.
`;
}

/** For a cluster that runs, but not for debuggers. */
export const downFirst =
  "The cluster wasn't started in debug mode. To attach a debugger, run `npx course cluster down`, then `up --debug` again.\n";

/** For an error of opening this port. */
export function orPortTaken(port: number): (error: NodeJS.ErrnoException) => never {
  return (error) => {
    if (error.code !== 'EADDRINUSE' && error.code !== 'EACCES') throw error;
    throw new UsageError(
      `Can't listen on port ${port}: ${error.code === 'EACCES' ? 'permission denied' : 'another program is using it, possibly another debugger'}.`,
      `Stop that program, or choose another port: --port ${port + 10}`,
    );
  };
}
