import { resolve } from 'node:path';
import {
  type CourseClass,
  type EarlyRequest,
  NoClassError,
  saveEarlyRequest,
} from '../../../classroom/index.ts';
import { escapeControlChars } from '../../../text/index.ts';
import { printText } from '../../terminal.ts';
import { changeClass } from './change-class.ts';
import { requireDirectoryPath } from './require-directory-path.ts';

/**
 * Makes a change to a class, and prints the text that `change` returns. If the week isn't graded
 * yet, it saves `request` for `class grade` instead.
 */
export async function changeOrSave(
  out: string,
  request: EarlyRequest,
  change: (course: CourseClass) => Promise<string>,
): Promise<void> {
  try {
    printText(await changeClass(out, change));
  } catch (error) {
    if (!(error instanceof NoClassError)) throw error;
    await saveRequest(out, request);
  }
}

async function saveRequest(out: string, request: EarlyRequest): Promise<void> {
  requireDirectoryPath(resolve(out));
  const waiting = await saveEarlyRequest(resolve(out), request);
  const list = waiting.map((line) => `  ${escapeControlChars(line)}\n`).join('');
  printText(
    list
      ? `${out} isn't graded yet. When you grade into that folder, this will apply:\n${list}`
      : `${out} isn't graded yet, and no longer has any extensions or excuses.\n`,
  );
}
