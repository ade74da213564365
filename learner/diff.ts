import { readFileSync, statSync } from 'node:fs';
import { structuredPatch } from 'diff';
import { maxFileBytes } from '../grader/index.ts';
import { UsageError } from '../platform/index.ts';
import { removeSourceLinks } from '../text/index.ts';
import { readGivenStub } from './given-stub.ts';
import { checkLearnerFile, learnerFile, type Workspace } from './workspace.ts';

/** One line of a comparison; `place` tells which lines follow: `@@ -1,4 +1,6 @@`. */
export interface DiffLine {
  readonly kind: 'same' | 'added' | 'removed' | 'place';
  /** Without the sign in front. */
  readonly text: string;
}

/** What an exercise is, to a comparison. */
interface Compared {
  readonly id: string;
  readonly file: string;
}

/** What the learner changed in the stub; empty when nothing. Throws UsageError when the file or the stub is missing. */
export function diffWithStub(workspace: Workspace, exercise: Compared): DiffLine[] {
  checkLearnerFile(workspace, exercise);
  return diffTexts(
    readGivenStub(workspace, exercise).toString('utf8'),
    learnerText(workspace, exercise),
  );
}

/** What the learner's file has otherwise than another text, such as the reference. Throws UsageError when the file is missing. */
export function diffWithText(workspace: Workspace, exercise: Compared, text: string): DiffLine[] {
  checkLearnerFile(workspace, exercise);
  return diffTexts(removeSourceLinks(text), removeSourceLinks(learnerText(workspace, exercise)));
}

/** The changed lines with three around them; empty when the texts are equal but for line ends. */
export function diffTexts(before: string, after: string): DiffLine[] {
  const options = { context: 3, stripTrailingCr: true };
  const { hunks } = structuredPatch('', '', before, after, '', '', options);
  return hunks.flatMap(({ oldStart, oldLines, newStart, newLines, lines }) => [
    { kind: 'place' as const, text: `@@ -${oldStart},${oldLines} +${newStart},${newLines} @@` },
    ...lines.flatMap(diffLine),
  ]);
}

/** A comparison as unified text; `paint` colors a line by what it is. */
export function unifiedText(
  lines: readonly DiffLine[],
  names: { readonly before: string; readonly after: string },
  paint: (kind: DiffLine['kind'], line: string) => string = (_, line) => line,
): string {
  if (lines.length === 0) return '';
  const head = [paint('removed', `--- ${names.before}`), paint('added', `+++ ${names.after}`)];
  const body = lines.map(({ kind, text }) => paint(kind, signs[kind] + text));
  return `${[...head, ...body].join('\n')}\n`;
}

const signs: Record<DiffLine['kind'], string> = { same: ' ', added: '+', removed: '-', place: '' };
const kinds: Readonly<Record<string, DiffLine['kind']>> = {
  ' ': 'same',
  '+': 'added',
  '-': 'removed',
};

/** `\ No newline at end of file` is left out: it says nothing about the code. */
function diffLine(line: string): DiffLine[] {
  const kind = kinds[line[0] ?? ''];
  return kind ? [{ kind, text: line.slice(1) }] : [];
}

/** Throws UsageError for a file that is no exercise: to compare a long one takes minutes. */
function learnerText(workspace: Workspace, exercise: Compared): string {
  const path = learnerFile(workspace, exercise);
  const { size } = statSync(path);
  if (size > maxFileBytes)
    throw new UsageError(
      `${exercise.file} is ${size} bytes, but the limit for an exercise file is ${maxFileBytes}.`,
      `Did you save something else there? Run \`npx course reset ${exercise.id}\` to back up your file and restore the stub.`,
    );
  return readFileSync(path, 'utf8');
}
