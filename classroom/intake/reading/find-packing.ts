import { closeSync, openSync, readSync } from 'node:fs';
import { unsupportedArchiveAdvice } from '../classify-path.ts';
import type { EntryKind } from '../entry.ts';
import { encodePath } from '../file-name.ts';
import { IntakeProblem } from '../intake-problem.ts';

const headBytes = 1024;

/** How the first bytes of each kind of archive read as Latin-1. A tar archive begins with a file's name, so it comes first. */
const opened: readonly (readonly [RegExp, EntryKind])[] = [
  [/^.{257}ustar/s, 'tar'],
  [/^PK/, 'zip'],
  [/^.\x8b/s, 'tar.gz'],
  [/^# v\d git bundle\n/, 'bundle'],
];

const unpack = (kind: string) =>
  `it's a ${kind} archive, which isn't supported. Unpack it in place, or repack it as .zip`;
const askForFiles = (kind: string) => `it's ${kind}, not an archive. Ask for the .ts files`;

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
    "it's a web page (possibly a login page), not an archive. Download it again",
  ],
  [
    /^[^\0]*$/,
    "it's text, not an archive. If it's TypeScript, name it after the exercise, ending in .ts",
  ],
];

/** What an archive is by its first bytes; `named` where they tell nothing. Throws IntakeProblem for what is not opened here. */
export function findPacking(path: string, named: EntryKind): EntryKind {
  const head = readHead(path);
  const kind = opened.find(([begins]) => begins.test(head))?.[1];
  // A file that is called .gz need not hold a tar archive.
  if (named === 'packed' && (!kind || kind === 'tar.gz'))
    throw new IntakeProblem(unsupportedArchiveAdvice);
  if (kind) return kind;
  const refusal = refused.find(([begins]) => begins.test(head))?.[1];
  if (refusal) throw new IntakeProblem(refusal);
  return named;
}

/** What to say when a library gives up on an archive. Its own words would not help a teacher. */
export function brokenArchive(error: unknown): IntakeProblem {
  if (error instanceof IntakeProblem) return error;
  return new IntakeProblem(
    "it's damaged or truncated, possibly from an interrupted upload. Download it again, or ask for a new copy",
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
