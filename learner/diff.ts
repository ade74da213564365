import { readFileSync, statSync } from 'node:fs';
import { structuredPatch } from 'diff';
import { maxFileBytes } from '../grader/index.ts';
import { UsageError } from '../platform/index.ts';
import { decodeText, removeSourceLinks } from '../text/index.ts';
import { t } from '../text/messages.ts';
import { readSavedStub } from './saved-stub.ts';
import { toCode } from './versions/file-content.ts';
import { type Replacement, readLearnerFiles, selectChanges } from './versions/replace-files.ts';
import type { ExerciseRef } from './versions/versions.ts';
import { checkLearnerFile, learnerFile, type Workspace } from './workspace.ts';

/** One line of a diff. A hunk header looks like `@@ -1,4 +1,6 @@`. */
export interface DiffLine {
  readonly kind: 'same' | 'added' | 'removed' | 'hunk-header';
  /** The line without its leading `+`, `-` or space. */
  readonly text: string;
}

/** Diffs the learner's file against its stub. Throws UsageError if either is missing. */
export function diffWithStub(workspace: Workspace, exercise: ExerciseRef): DiffLine[] {
  checkLearnerFile(workspace, exercise);
  return diffTexts(
    readSavedStub(workspace, exercise).toString('utf8'),
    readLearnerFile(workspace, exercise),
  );
}

/**
 * Diffs the learner's file against another text, such as the reference solution. Throws UsageError
 * if the file is missing.
 */
export function diffWithText(
  workspace: Workspace,
  exercise: ExerciseRef,
  text: string,
): DiffLine[] {
  checkLearnerFile(workspace, exercise);
  return diffTexts(
    removeSourceLinks(text),
    removeSourceLinks(readLearnerFile(workspace, exercise)),
  );
}

/** Returns what a replacement would change. Each file starts with a header that names it. */
export function diffReplacement(workspace: Workspace, { files }: Replacement): DiffLine[] {
  const current = readLearnerFiles(workspace, [...files.keys()]);
  return [...selectChanges(workspace, files)].flatMap(([file, after]) => {
    const before = current.get(file);
    const isTooLarge = Math.max(before?.length ?? 0, after.length) > maxFileBytes;
    const lines = isTooLarge
      ? []
      : diffTexts(decodeText(toCode(before)), decodeText(toCode(after)));
    return [{ kind: 'hunk-header' as const, text: file }, ...lines];
  });
}

/** Returns the changed lines with three lines of context. Ignores differences in line endings. */
export function diffTexts(before: string, after: string): DiffLine[] {
  const options = { context: 3, stripTrailingCr: true };
  const { hunks } = structuredPatch('', '', before, after, '', '', options);
  return hunks.flatMap(({ oldStart, oldLines, newStart, newLines, lines }) => [
    {
      kind: 'hunk-header' as const,
      text: `@@ -${oldStart},${oldLines} +${newStart},${newLines} @@`,
    },
    ...lines.flatMap(parseDiffLine),
  ]);
}

/** Formats a unified diff. `colorize` styles each line by its kind. */
export function formatUnifiedDiff(
  lines: readonly DiffLine[],
  names: { readonly before: string; readonly after: string },
  colorize: (kind: DiffLine['kind'], line: string) => string = (_, line) => line,
): string {
  if (lines.length === 0) return '';
  const header = [
    colorize('removed', `--- ${names.before}`),
    colorize('added', `+++ ${names.after}`),
  ];
  const body = lines.map(({ kind, text }) => colorize(kind, prefixesByKind[kind] + text));
  return `${[...header, ...body].join('\n')}\n`;
}

const prefixesByKind: Record<DiffLine['kind'], string> = {
  same: ' ',
  added: '+',
  removed: '-',
  'hunk-header': '',
};
const kindsByPrefix: Readonly<Record<string, DiffLine['kind']>> = {
  ' ': 'same',
  '+': 'added',
  '-': 'removed',
};

/** Parses a line of a hunk, dropping the irrelevant `\ No newline at end of file`. */
function parseDiffLine(line: string): DiffLine[] {
  const kind = kindsByPrefix[line[0] ?? ''];
  return kind ? [{ kind, text: line.slice(1) }] : [];
}

/**
 * Reads the learner's file. Throws UsageError if it's too large to be an exercise, because diffing
 * it could take minutes.
 */
function readLearnerFile(workspace: Workspace, exercise: ExerciseRef): string {
  const path = learnerFile(workspace, exercise);
  const { size } = statSync(path);
  if (size > maxFileBytes)
    throw new UsageError(
      t('{file} is {size} bytes, but the limit for an exercise file is {limit}.', {
        file: exercise.file,
        size,
        limit: maxFileBytes,
      }),
      t(
        'Did you save something else there? Run `npx course reset {id}` to back up your file and restore the stub.',
        { id: exercise.id },
      ),
    );
  return readFileSync(path, 'utf8');
}
