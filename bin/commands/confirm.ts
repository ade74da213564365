import { ask, askIfAttended } from '../prompt.ts';

export type Answer = 'yes' | 'no' | 'unanswered';

/** Asks a yes/no question. Anything but "y" or "yes" counts as no. Throws CancelledError. */
export async function confirm(question: string): Promise<boolean> {
  return isYes(await ask(`${question} (y/N) `));
}

/** Like `confirm`, for a command that can also run unattended. */
export async function confirmIfAttended(question: string): Promise<Answer> {
  const text = await askIfAttended(`${question} (y/N) `);
  if (text === undefined) return 'unanswered';
  return isYes(text) ? 'yes' : 'no';
}

function isYes(text: string): boolean {
  return /^y(es)?$/i.test(text.trim());
}
