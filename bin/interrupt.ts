import { once } from 'node:events';
import { constants } from 'node:os';
import { t } from '../text/messages.ts';
import { printText } from './terminal.ts';

/** Ends a command that the user has cancelled. It's the reason of `withInterrupt`'s signal. */
export class CancelledError extends Error {
  /** The code that a shell reports for a program that this signal has killed. */
  readonly exitCode: number;

  constructor(signal: NodeJS.Signals = 'SIGINT') {
    super(t('Cancelled.'));
    this.exitCode = 128 + constants.signals[signal];
  }
}

const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;
/** One Ctrl+C can arrive twice, because `npx` forwards the signal that it also gets. */
const repeatDelayMs = 700;

/**
 * Runs work that has to finish or undo something before it stops. Ctrl+C, SIGTERM and a closed
 * terminal abort its signal instead of killing the process. A second Ctrl+C still kills it.
 */
export async function withInterrupt<T>(work: (signal: AbortSignal) => Promise<T>): Promise<T> {
  const controller = new AbortController();
  const { signal } = controller;
  let isWorking = true;
  const allowKill = (): void => {
    // SIGHUP stays, because a closed terminal sends it several times.
    process.off('SIGINT', interrupt).off('SIGTERM', interrupt);
    if (isWorking)
      printText(
        `\n${t('Finishing up. Press Ctrl+C again to stop immediately.')}\n`,
        process.stderr,
      );
  };
  const interrupt = (name: NodeJS.Signals): void => {
    if (signal.aborted || process.listeners(name).includes(leaveToProgram)) return;
    setTimeout(allowKill, repeatDelayMs).unref();
    controller.abort(new CancelledError(name));
  };
  for (const name of signals) process.on(name, interrupt);
  try {
    return await work(signal);
  } finally {
    isWorking = false;
    if (!signal.aborted) {
      for (const name of signals) process.off(name, interrupt);
    }
  }
}

/** Runs a program that takes over the terminal, such as an editor, and leaves Ctrl+C to it. */
export async function handOverTerminal<T>(run: () => Promise<T>): Promise<T> {
  process.on('SIGINT', leaveToProgram);
  try {
    return await run();
  } finally {
    process.off('SIGINT', leaveToProgram);
  }
}

function leaveToProgram(): void {}

/** Interrupts the current work as this signal would. For when the terminal can't send it itself. */
export function emitInterrupt(name: 'SIGINT' | 'SIGHUP'): void {
  process.emit(name, name);
}

export async function waitForAbort(signal: AbortSignal): Promise<void> {
  if (!signal.aborted) await once(signal, 'abort');
}
