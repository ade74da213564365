import { createInterface, type Interface } from 'node:readline';
import { emitInterrupt, waitForAbort, withInterrupt } from './interrupt.ts';
import { handleSuspend } from './suspend-prompt.ts';

/** Reads lines from stdin. */
export interface Prompt {
  readonly readline: Interface;
  /** Returns whether the shell has the terminal, after Ctrl+Z. */
  readonly isSuspended: () => boolean;
  readonly close: () => void;
}

/** Scripts can run in a terminal too, so a question that they don't expect must time out. */
const unattendedTimeoutMs = 60_000;

/**
 * Opens a prompt inside `withInterrupt`, whose signal then also aborts on Ctrl+D. The end of piped
 * input doesn't abort it. With `terminal`, readline edits the line instead of the terminal itself.
 */
export function openPrompt(signal: AbortSignal, { terminal }: { terminal: boolean }): Prompt {
  const { stdin: input, stdout: output } = process;
  const readline = createInterface({ input, output, terminal, prompt: '' });
  const cancel = (): void => {
    if (input.isTTY && !signal.aborted) emitInterrupt('SIGINT');
  };
  // Readline closes on Ctrl+C and Ctrl+D. A closed terminal can raise several errors.
  readline.on('close', cancel);
  for (const source of [readline, input]) source.off('error', hangUp).on('error', hangUp);
  return {
    readline,
    isSuspended: handleSuspend(readline, () => signal.aborted),
    close: () => readline.off('close', cancel).close(),
  };
}

function hangUp(): void {
  emitInterrupt('SIGHUP');
}

/** Asks a question at the terminal, and returns the answer. Throws CancelledError. */
export async function ask(question: string): Promise<string> {
  return (await askUntil(question, new AbortController().signal))!;
}

/** Like `ask`, for a command that can also run unattended. Returns undefined if nobody answers. */
export async function askIfAttended(question: string): Promise<string | undefined> {
  if (!process.stdin.isTTY || !process.stdout.isTTY || process.env.CI) return undefined;
  return askUntil(question, AbortSignal.timeout(unattendedTimeoutMs));
}

function askUntil(question: string, timeout: AbortSignal): Promise<string | undefined> {
  return withInterrupt(async (signal) => {
    const { readline, close } = openPrompt(signal, { terminal: process.stdout.isTTY });
    const asked = new Promise<string>((resolve) => readline.question(question, resolve));
    const answer = await Promise.race([asked, waitForAbort(signal), waitForAbort(timeout)]);
    close();
    signal.throwIfAborted();
    if (typeof answer === 'string') return answer;
    process.stdout.write('\n');
    return undefined;
  });
}
