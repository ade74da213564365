import { closeSync, openSync, readSync } from 'node:fs';
import type { EntryKind } from '../entry.ts';
import { encodePath } from '../file-name.ts';
import { IntakeProblem } from '../intake-problem.ts';
import { packedAdvice } from '../safe-path.ts';

const headBytes = 1024;

/** How the first bytes of each kind of archive read as Latin-1. A tar archive begins with a file's name, so it comes first. */
const opened: readonly (readonly [RegExp, EntryKind])[] = [
  [/^.{257}ustar/s, 'tar'],
  [/^PK/, 'zip'],
  [/^.\x8b/s, 'tar.gz'],
  [/^# v\d git bundle\n/, 'bundle'],
];

const unpack = (kind: string) =>
  `it is a ${kind} archive, which the course does not open. Unpack it there, or pack it as .zip`;
const askForFiles = (kind: string) => `it is ${kind}, not an archive. Ask for the .ts files`;

const refused: readonly (readonly [RegExp, string])[] = [
  [/^Rar!/, unpack('rar')],
  [/^7z\xbc\xaf/, unpack('7z')],
  [/^\xfd7zXZ/, unpack('tar.xz')],
  [/^BZh\d/, unpack('tar.bz2')],
  [/^\(\xb5\/\xfd/, unpack('tar.zst')],
  [/^%PDF-/, askForFiles('a PDF document')],
  [/^(?:\xd0\xcf|\{\\rtf)/, askForFiles('an office document')],
  [/^(?:\x89PNG|\xff\xd8\xff|GIF8)/, askForFiles('a picture')],
  [
    /^(?:\xef\xbb\xbf)?\s*<(?:!doctype html|!--|html|head|body|script|meta|\?xml)/i,
    'it is a web page, perhaps one that asks you to log in, and not an archive. Download it again',
  ],
  [
    /^[^\0]*$/,
    'it is text, not an archive. If it is TypeScript, give it the name of the exercise with .ts',
  ],
];

/** What an archive is by its first bytes; `named` where they tell nothing. Throws IntakeProblem for what is not opened here. */
export function findPacking(path: string, named: EntryKind): EntryKind {
  const head = readHead(path);
  const kind = opened.find(([begins]) => begins.test(head))?.[1];
  // A file that is called .gz need not hold a tar archive.
  if (named === 'packed' && (!kind || kind === 'tar.gz')) throw new IntakeProblem(packedAdvice);
  if (kind) return kind;
  const refusal = refused.find(([begins]) => begins.test(head))?.[1];
  if (refusal) throw new IntakeProblem(refusal);
  return named;
}

/** What to say when a library gives up on an archive. Its own words would not help a teacher. */
export function brokenArchive(error: unknown): IntakeProblem {
  if (error instanceof IntakeProblem) return error;
  return new IntakeProblem(
    'it is damaged or cut off, perhaps by an upload that broke off. Download it again, or ask for a new one',
    { cause: error },
  );
}

function readHead(path: string): string {
  const file = openSync(encodePath(path), 'r');
  try {
    const head = Buffer.alloc(headBytes);
    return head.toString('latin1', 0, readSync(file, head));
  } finally {
    closeSync(file);
  }
}
