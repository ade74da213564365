import { courseRoot, courseVersion } from '../../grader/index.ts';
import type { LineRange, UpdateStep } from '../../learner/index.ts';
import {
  courseContents,
  type ExerciseUpdate,
  findWorkspace,
  planUpdate,
  readCourseOutline,
  updateWorkspace,
} from '../../learner/index.ts';
import { printText } from '../terminal.ts';

interface UpdateOptions {
  readonly dryRun?: boolean;
  readonly workspace?: string;
}

/** Merges the course's new stubs with the learner's edits, and prints the outcome for each file. */
export async function update({ dryRun, workspace: flag }: UpdateOptions): Promise<void> {
  const { catalog } = await readCourseOutline(courseRoot);
  const workspace = findWorkspace({ from: process.cwd(), flag, courseVersion });
  const runUpdate = dryRun ? planUpdate : updateWorkspace;
  printText(formatUpdates(runUpdate(workspace, courseContents(catalog)), Boolean(dryRun)));
}

function formatUpdates(updates: readonly ExerciseUpdate[], dryRun: boolean): string {
  if (updates.length === 0) return `Your workspace is up to date with course ${courseVersion}.\n`;
  const lines = updates.map(({ exercise, step }) => {
    const { word, note } = describeStep(step, exercise.id);
    return `  ${word.padEnd(9)}${exercise.file}\n           ${note}`;
  });
  return `${[...lines, '', formatFooter(updates, dryRun)].join('\n')}\n`;
}

function describeStep(step: UpdateStep, id: string): { word: string; note: string } {
  switch (step.kind) {
    case 'new':
      return { word: 'new', note: 'New exercise.' };
    case 'updated':
      return {
        word: 'updated',
        note: "You hadn't edited the stub, so it's replaced with the new one.",
      };
    case 'merged':
      return {
        word: 'merged',
        note: `Your edits are merged into the new stub. To review: npx course diff ${id}`,
      };
    case 'left':
      return {
        word: 'skipped',
        note: `Your edits conflict with the new stub at ${formatLineRanges(step.lines)}, so your file is unchanged. To compare them: npx course diff ${id}`,
      };
    case 'deleted':
      return {
        word: 'absent',
        note: `You deleted this file, so it isn't recreated. To get the new stub: npx course reset ${id}`,
      };
    case 'current':
      return { word: 'current', note: 'Nothing changed.' };
  }
}

function formatLineRanges(lines: readonly LineRange[]): string {
  const ranges = lines.map(({ first, last }) => (first === last ? `${first}` : `${first}-${last}`));
  const isPlural = lines.length > 1 || lines.some(({ first, last }) => first !== last);
  return `${isPlural ? 'lines' : 'line'} ${ranges.join(', ')}`;
}

function formatFooter(updates: readonly ExerciseUpdate[], dryRun: boolean): string {
  if (dryRun) return 'Nothing has changed yet. Run without --dry-run to apply the update.';
  const replaced = updates.filter(({ step }) => step.kind === 'updated' || step.kind === 'merged');
  if (replaced.length === 0) return 'None of your files were changed.';
  return `Each file was backed up before it was changed. Run "npx course undo" to restore ${replaced.length > 1 ? 'them, most recent first' : 'it'}.`;
}
