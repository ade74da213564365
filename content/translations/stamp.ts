import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import { execaSync } from 'execa';
import { AuthorError } from '../../exercises/index.ts';
import { quoteShellArg } from '../../platform/index.ts';
import type { Translation } from './find-translations.ts';

/** Reads a text file with its line endings normalized to LF, as Git stores them. */
export function readText(file: string): string {
  return readFileSync(file, 'utf8').replaceAll('\r\n', '\n');
}

/**
 * Validates a translation's stamp, the header line that records which version of the original it
 * was translated from.
 */
export function checkStamp({ kind, file, original }: Translation): AuthorError[] {
  const line = kind === 'lesson' ? 2 : 1;
  const actual = readText(file).split('\n')[line - 1] ?? '';
  const [, translator = 'a model', hash] =
    /translated by (.+) from \S+ ([\da-f]{12})/.exec(actual) ?? [];
  const formatStamp = (version: string) => {
    const text = `translated by ${translator} from ${basename(original)} ${version}`;
    return kind === 'lesson' || file.endsWith('.yaml') ? `# ${text}` : `<!-- ${text} -->`;
  };
  const expected = formatStamp(hashText(readText(original)));
  if (actual === expected) return [];
  const toErrors = (problem: string, firstStep: string) => [
    new AuthorError(`${file}:${line}`, '', problem, `${firstStep}, then write "${expected}" here`),
  ];
  if (!hash || actual !== formatStamp(hash))
    return toErrors(
      'is not a valid translation stamp',
      `check that the text matches the current ${basename(original)}`,
    );
  return toErrors(
    `is stale: ${basename(original)} has changed since it was translated`,
    `review the change with "${findDiffCommand(original, hash)}", update the translation`,
  );
}

function hashText(text: string): string {
  return createHash('sha256').update(text).digest('hex').slice(0, 12);
}

/**
 * Builds a Git command that shows what changed since the translated version. Falls back to
 * `git log` if that version is missing, as it can be in a shallow clone.
 */
function findDiffCommand(original: string, hash: string): string {
  const git = (...args: string[]): string =>
    execaSync('git', args, { cwd: dirname(original), reject: false, stripFinalNewline: false })
      .stdout ?? '';
  const log = git('log', '--follow', '--format=', '--raw', '--', basename(original));
  const blobs = log.match(/(?<=^:\d+ \d+ \w+ )\w+/gm) ?? [];
  const blob = blobs.find((id) => hashText(git('cat-file', 'blob', id)) === hash);
  return `git ${blob ? `diff ${blob}` : 'log -p --'} ${quoteShellArg(original)}`;
}
