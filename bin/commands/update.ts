import { courseRoot, courseVersion } from '../../grader/index.ts';
import type { LineRange, UpdateStep } from '../../learner/index.ts';
import {
  courseContents,
  type ExerciseUpdate,
  findWorkspace,
  planScaffoldUpdate,
  planUpdate,
  readCourseOutline,
  updateWorkspace,
} from '../../learner/index.ts';
import { printLostPasses, readWorkspaceProgress } from '../status.ts';
import { printText } from '../terminal.ts';
import { printProjectProblems } from './print-project-problems.ts';

interface UpdateOptions {
  readonly dryRun?: boolean;
  readonly workspace?: string;
}

/** Merges the course's new stubs with the learner's edits, and prints a summary. */
export async function update({ dryRun, workspace: flag }: UpdateOptions): Promise<void> {
  const { catalog } = await readCourseOutline(courseRoot);
  const workspace = findWorkspace({ from: process.cwd(), flag, courseVersion });
  const runUpdate = dryRun ? planUpdate : updateWorkspace;
  const contents = courseContents(catalog);
  const scaffold = planScaffoldUpdate(workspace, contents);
  const updates = runUpdate(workspace, contents);
  const lines = [
    ...summarize(updates),
    ...formatGroup('setup', scaffold, "The workspace's supporting files. Your edits are kept."),
    ...updates.flatMap(describeConflict),
  ];
  printText(
    lines.length === 0
      ? `Your workspace is up to date with course ${courseVersion}.\n`
      : `${[...lines, '', formatFooter(updates, Boolean(dryRun))].join('\n')}\n`,
  );
  if (dryRun) return;
  printProjectProblems(workspace.dir);
  printLostPasses({ workspace, catalog }, await readWorkspaceProgress(workspace, catalog));
}

const groups: readonly (readonly [kind: UpdateStep['kind'], word: string, note: string])[] = [
  ['new', 'new', 'New in the course.'],
  ['updated', 'updated', "Stubs that you hadn't edited are replaced with the new ones."],
  ['merged', 'merged', 'Your edits are kept. To review them: npx course diff NAME'],
  ['deleted', 'absent', "Deleted files aren't recreated. To get one: npx course reset NAME"],
];

function summarize(updates: readonly ExerciseUpdate[]): string[] {
  return groups.flatMap(([kind, word, note]) => {
    const files = updates.flatMap(({ exercise, step }) =>
      step.kind === kind ? exercise.file : [],
    );
    // Name every merged file, since the learner may want to review it.
    return formatGroup(word, files, note, kind === 'merged' ? files.length : 1);
  });
}

function formatGroup(word: string, files: readonly string[], note: string, shown = 2): string[] {
  if (files.length === 0) return [];
  const rest = files.length > shown ? ` and ${files.length - shown} more` : '';
  return [`  ${word.padEnd(9)}${files.slice(0, shown).join(', ')}${rest}`, `           ${note}`];
}

function describeConflict({ exercise, step }: ExerciseUpdate): string[] {
  if (step.kind !== 'left') return [];
  const note = `Your edits conflict with the new stub at ${formatLineRanges(step.lines)}, so your file is unchanged. To compare them: npx course diff ${exercise.id}`;
  return formatGroup('skipped', [exercise.file], note);
}

function formatLineRanges(lines: readonly LineRange[]): string {
  const ranges = lines.map(({ first, last }) => (first === last ? `${first}` : `${first}-${last}`));
  const isPlural = lines.length > 1 || lines.some(({ first, last }) => first !== last);
  return `${isPlural ? 'lines' : 'line'} ${ranges.join(', ')}`;
}

function formatFooter(updates: readonly ExerciseUpdate[], dryRun: boolean): string {
  if (dryRun) return 'Nothing has changed yet. Run without --dry-run to apply the update.';
  const replaced = updates.filter(({ step }) => step.kind === 'updated' || step.kind === 'merged');
  if (replaced.length === 0) return 'None of your code was changed.';
  return `Each exercise was backed up before it was changed. Run "npx course undo" to restore ${replaced.length > 1 ? 'them, most recent first' : 'it'}.`;
}
