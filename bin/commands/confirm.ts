import { createInterface } from 'node:readline/promises';
import { handleSuspend } from '../suspend-prompt.ts';

/** Asks a question at the terminal. Only a yes is true. */
export async function confirm(question: string): Promise<boolean> {
  const lines = createInterface({ input: process.stdin, output: process.stdout });
  handleSuspend(lines);
  const answer = await lines.question(`${question} (y/N) `).catch(() => '');
  lines.close();
  return /^y(es)?$/i.test(answer.trim());
}
