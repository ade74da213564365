import { closeSync, openSync, readSync } from 'node:fs';
import { unsupportedArchiveAdvice } from '../classify-path.ts';
import type { EntryKind } from '../entry.ts';
import { encodePath } from '../file-name.ts';
import { IntakeProblem } from '../intake-problem.ts';

const headBytes = 1024;

/**
 * The magic bytes of each supported format, read as Latin-1. Tar is checked first, because it
 * starts with an arbitrary file name.
 */
const supportedFormats: readonly (readonly [RegExp, EntryKind])[] = [
  [/^.{257}ustar/s, 'tar'],
  [/^PK/, 'zip'],
  [/^.\x8b/s, 'tar.gz'],
  [/^# v\d git bundle\n/, 'bundle'],
];

const unpackAdvice = (kind: string) =>
  `it's a ${kind} archive, which isn't supported. Unpack it in place, or repack it as .zip`;
const notArchiveAdvice = (kind: string) => `it's ${kind}, not an archive. Ask for the .ts files`;

const unsupportedFormats: readonly (readonly [RegExp, string])[] = [
  [/^Rar!/, unpackAdvice('rar')],
  [/^7z\xbc\xaf/, unpackAdvice('7z')],
  [/^\xfd7zXZ/, unpackAdvice('tar.xz')],
  [/^BZh\d/, unpackAdvice('tar.bz2')],
  [/^\(\xb5\/\xfd/, unpackAdvice('tar.zst')],
  [/^%PDF-/, notArchiveAdvice('a PDF document')],
  [/^(?:\xd0\xcf|\{\\rtf)/, notArchiveAdvice('an office document')],
  [/^(?:\x89PNG|\xff\xd8\xff|GIF8)/, notArchiveAdvice('a picture')],
  [
    /^(?:\xef\xbb\xbf)?\s*<(?:!doctype html|!--|html|head|body|script|meta|\?xml)/i,
    "it's a web page (possibly a login page), not an archive. Download it again",
  ],
  [
    /^[^\0]*$/,
    "it's text, not an archive. If it's TypeScript, name it after the exercise, ending in .ts",
  ],
];

/**
 * Detects an archive's format from its first bytes, falling back to `kindByName`. Throws
 * IntakeProblem for an unsupported format.
 */
export function detectArchiveFormat(path: string, kindByName: EntryKind): EntryKind {
  const head = readHead(path);
  const kind = supportedFormats.find(([magic]) => magic.test(head))?.[1];
  // A .gz file doesn't necessarily contain a tar archive.
  if (kindByName === 'packed' && (!kind || kind === 'tar.gz'))
    throw new IntakeProblem(unsupportedArchiveAdvice);
  if (kind) return kind;
  const advice = unsupportedFormats.find(([magic]) => magic.test(head))?.[1];
  if (advice) throw new IntakeProblem(advice);
  return kindByName;
}

/** Wraps an archive library's error, whose own message wouldn't help a teacher, but no other. */
export function toDamagedArchiveError(error: unknown): unknown {
  if (error instanceof IntakeProblem || (error as NodeJS.ErrnoException).syscall) return error;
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
