import { createInterface } from 'node:readline/promises';
import { handleSuspend } from '../suspend-prompt.ts';

/** `cancelled` means Ctrl+C or Ctrl+D. */
export type Answer = 'yes' | 'no' | 'cancelled' | 'unanswered';

/** Scripts can run in a terminal too, so a question that they don't expect must time out. */
const timeoutMs = 60_000;

/** Asks a yes/no question at the terminal. Anything but "y" or "yes" counts as no. */
export async function confirm(question: string): Promise<boolean> {
  return (await ask(question)) === 'yes';
}

/** Like `confirm`, for a command that can also run unattended. */
export async function askIfAttended(question: string): Promise<Answer> {
  if (!process.stdin.isTTY || !process.stdout.isTTY || process.env.CI) return 'unanswered';
  return ask(question, AbortSignal.timeout(timeoutMs));
}

async function ask(question: string, signal?: AbortSignal): Promise<Answer> {
  const readline = createInterface({ input: process.stdin, output: process.stdout });
  handleSuspend(readline);
  const closed = new Promise<null>((resolve) => readline.once('close', () => resolve(null)));
  const asked = readline.question(`${question} (y/N) `, { signal }).catch(() => null);
  const text = await Promise.race([asked, closed]);
  readline.close();
  if (text !== null) return /^y(es)?$/i.test(text.trim()) ? 'yes' : 'no';
  process.stdout.write('\n');
  return signal?.aborted ? 'unanswered' : 'cancelled';
}
