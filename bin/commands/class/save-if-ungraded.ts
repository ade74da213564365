import { resolve } from 'node:path';
import { type EarlyRequest, isGraded, saveEarlyRequest } from '../../../classroom/index.ts';
import { escapeControlChars } from '../../../text/index.ts';
import { printText } from '../../terminal.ts';
import { logStatus } from './log-status.ts';
import { requireDirectoryPath } from './require-directory-path.ts';

/** Saves a request for `class grade` if the week isn't graded yet, and returns whether it did. */
export async function saveIfUngraded(out: string, request: EarlyRequest): Promise<boolean> {
  if (await isGraded(resolve(out), { log: logStatus })) return false;
  requireDirectoryPath(resolve(out));
  const waiting = await saveEarlyRequest(resolve(out), request);
  const list = waiting.map((line) => `  ${escapeControlChars(line)}\n`).join('');
  printText(
    list
      ? `${out} isn't graded yet. When you grade into that folder, this will apply:\n${list}`
      : `${out} isn't graded yet, and no longer has any extensions or excuses.\n`,
  );
  return true;
}
