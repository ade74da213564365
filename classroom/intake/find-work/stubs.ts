import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Exercise, publicFiles } from '../../../exercises/index.ts';
import { isSameIgnoringComments } from '../../../text/index.ts';
import { getExportedNames } from './exported-names.ts';

/** What learners get of an exercise before they begin. */
export interface Stub {
  readonly text: string;
  readonly exports: ReadonlySet<string>;
}

const read = new Map<string, Stub>();

/** An exercise's stub. It is read once. */
export function stubOf({ dir }: Pick<Exercise, 'dir'>): Stub {
  const known = read.get(dir);
  if (known) return known;
  const text = readFileSync(join(dir, publicFiles.stub), 'utf8');
  const stub = { text: plainText(text), exports: getExportedNames(text) };
  read.set(dir, stub);
  return stub;
}

/** Whether the code is still the stub's. It may have been formatted, or carry the comments of an older stub. */
export function isUntouched(text: string, exercise: Pick<Exercise, 'dir'>): boolean {
  return isSameIgnoringComments(text, stubOf(exercise).text);
}

/** Editors change line ends and the file's end. */
function plainText(text: string): string {
  return text
    .replace(/^\uFEFF/, '')
    .replace(/\r\n?/g, '\n')
    .trim();
}
