import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import { execaSync } from 'execa';
import { AuthorError } from '../../exercises/index.ts';
import { quoteWord } from '../../platform/index.ts';
import type { Translation } from './find-translations.ts';

/** A text with the line ends that Git stores, whatever the system has made of them. */
export function readText(file: string): string {
  return readFileSync(file, 'utf8').replaceAll('\r\n', '\n');
}

/** What is wrong with the line that says from which state of its original a file was translated. */
export function checkStamp({ kind, file, original }: Translation): AuthorError[] {
  const line = kind === 'lesson' ? 2 : 1;
  const written = readText(file).split('\n')[line - 1] ?? '';
  const [, by = 'a model', hash] = /translated by (.+) from \S+ ([\da-f]{12})/.exec(written) ?? [];
  const stampOf = (state: string) => {
    const words = `translated by ${by} from ${basename(original)} ${state}`;
    return kind === 'lesson' || file.endsWith('.yaml') ? `# ${words}` : `<!-- ${words} -->`;
  };
  const now = stampOf(hashText(readText(original)));
  if (written === now) return [];
  const wrong = (problem: string, first: string) => [
    new AuthorError(`${file}:${line}`, '', problem, `${first}, then write "${now}" here`),
  ];
  if (!hash || written !== stampOf(hash))
    return wrong(
      'is not a valid translation stamp',
      `check that the text matches the current ${basename(original)}`,
    );
  return wrong(
    `is stale: ${basename(original)} has changed since it was translated`,
    `review the change with "${findDiffCommand(original, hash)}", update the translation`,
  );
}

function hashText(text: string): string {
  return createHash('sha256').update(text).digest('hex').slice(0, 12);
}

/** Looks in Git for the state that was translated. A shallow clone can lack it. */
function findDiffCommand(original: string, hash: string): string {
  const git = (...args: string[]): string =>
    execaSync('git', args, { cwd: dirname(original), reject: false, stripFinalNewline: false })
      .stdout ?? '';
  const log = git('log', '--follow', '--format=', '--raw', '--', basename(original));
  const blobs = log.match(/(?<=^:\d+ \d+ \w+ )\w+/gm) ?? [];
  const blob = blobs.find((id) => hashText(git('cat-file', 'blob', id)) === hash);
  return `git ${blob ? `diff ${blob}` : 'log -p --'} ${quoteWord(original)}`;
}
