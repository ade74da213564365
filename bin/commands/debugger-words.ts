import { UsageError } from '../usage-error.ts';

/** What somebody does to connect a debugger at this port. */
export function tellHowToConnect(port: number): string {
  return `Waiting for a debugger at 127.0.0.1:${port}. Ctrl+C ends it.
  VS Code    choose "Attach to a waiting test" under Run and Debug; next time, F5 does all of this
  Chrome     open chrome://inspect, Configure, add localhost:${port}
  terminal   node inspect 127.0.0.1:${port}
To stop at a line, write \`debugger;\` there and start this command again.
`;
}

/** The same for a living cluster. */
export function clusterDebuggerText(port: number): string {
  return `Debuggers can connect at 127.0.0.1:${port}, now or later:
  VS Code    choose "Attach to my cluster" under Run and Debug
  Chrome     open chrome://inspect, Configure, add localhost:${port}
  terminal   node inspect 127.0.0.1:${port}
A breakpoint in your files stops the whole cluster, and kubectl waits.
`;
}

/** For a cluster that runs, but not for debuggers. */
export const downFirst =
  'A debugger can only come to a cluster that was started for it: `npx course cluster down`, then `up --debug` again.\n';

/** For an error of opening this port. */
export function orPortTaken(port: number): (error: NodeJS.ErrnoException) => never {
  return (error) => {
    if (error.code !== 'EADDRINUSE' && error.code !== 'EACCES') throw error;
    throw new UsageError(
      `Port ${port} cannot be used: ${error.code === 'EACCES' ? 'this computer does not allow it' : 'another program has it, perhaps another debugger'}.`,
      `End that program, or choose another port: --port ${port + 10}`,
    );
  };
}
