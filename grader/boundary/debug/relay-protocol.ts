/**
 * One line of JSON between the debug sandbox and the debug port outside it. It carries a message to
 * or from a debugger, or reports a disconnect.
 */
export interface RelayLine {
  /** The debugger's id, numbered from 1 in order of connection. */
  readonly debugger: number;
  /** A Chrome DevTools Protocol message, or null if the debugger has disconnected. */
  readonly message: object | null;
}

/** The relay thread's `workerData`. */
export interface RelayWorkerData {
  /** The file descriptor that is connected to the debug port. */
  readonly debuggerFd: number;
  /** Memory shared with the thread that runs the learner's code. See `signals`. */
  readonly memory: SharedArrayBuffer;
}

/** Indexes into the shared memory. */
export const signals = {
  /** 1 once a debugger has allowed the program to run. */
  released: 0,
  /** The number of breakpoints set so far. */
  breakpoints: 1,
  /** 1 once the program is set to pause at the first call into the learner's code. */
  armed: 2,
} as const;

/** Creates a function that takes chunks of text and returns the lines completed so far. */
export function createLineSplitter(): (text: string) => string[] {
  let rest = '';
  return (text) => {
    const lines = (rest + text).split('\n');
    rest = lines.pop()!;
    return lines;
  };
}
