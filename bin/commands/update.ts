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
import { sum } from '../../platform/index.ts';
import { padToWidth } from '../../text/index.ts';
import { joinItems, msg, plural, t } from '../../text/messages.ts';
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
    ...formatGroup(
      t('update::setup'),
      scaffold,
      t("The workspace's supporting files. Your edits are kept."),
    ),
    ...updates.flatMap(describeConflict),
  ];
  printText(
    lines.length === 0
      ? t('Your workspace is up to date with course {version}.\n', { version: courseVersion })
      : `${[...lines, '', formatFooter(updates, Boolean(dryRun))].join('\n')}\n`,
  );
  if (dryRun) return;
  printProjectProblems(workspace.dir);
  printLostPasses({ workspace, catalog }, await readWorkspaceProgress(workspace, catalog));
}

const groups: readonly (readonly [kind: UpdateStep['kind'], word: string, note: string])[] = [
  ['new', msg('update::new'), msg('New in the course.')],
  [
    'updated',
    msg('update::updated'),
    msg("Stubs that you hadn't edited are replaced with the new ones."),
  ],
  [
    'merged',
    msg('update::merged'),
    msg('Your edits are kept. To review them: npx course diff NAME'),
  ],
  [
    'deleted',
    msg('update::absent'),
    msg("Deleted files aren't recreated. To get one: npx course reset NAME"),
  ],
];

function summarize(updates: readonly ExerciseUpdate[]): string[] {
  return groups.flatMap(([kind, word, note]) => {
    const files = updates.flatMap(({ exercise, step }) =>
      step.kind === kind ? exercise.file : [],
    );
    // Name every merged file, since the learner may want to review it.
    return formatGroup(t(word), files, t(note), kind === 'merged' ? files.length : 1);
  });
}

function formatGroup(word: string, files: readonly string[], note: string, shown = 2): string[] {
  if (files.length === 0) return [];
  const rest =
    files.length > shown ? t('files:: and {count} more', { count: files.length - shown }) : '';
  return [
    `  ${padToWidth(word, 9)}${joinItems(files.slice(0, shown))}${rest}`,
    `           ${note}`,
  ];
}

function describeConflict({ exercise, step }: ExerciseUpdate): string[] {
  if (step.kind !== 'left') return [];
  const note = t(
    'Your edits conflict with the new stub at {lines}, so your file is unchanged. To compare them: npx course diff {id}',
    { lines: formatLineRanges(step.lines), id: exercise.id },
  );
  return formatGroup(t('update::skipped'), [exercise.file], note);
}

function formatLineRanges(lines: readonly LineRange[]): string {
  const ranges = lines.map(({ first, last }) => (first === last ? `${first}` : `${first}-${last}`));
  const count = sum(lines.map(({ first, last }) => last - first + 1));
  return plural('line {ranges}', 'lines {ranges}', count, { ranges: joinItems(ranges) });
}

function formatFooter(updates: readonly ExerciseUpdate[], dryRun: boolean): string {
  if (dryRun) return t('Nothing has changed yet. Run without --dry-run to apply the update.');
  const replaced = updates.filter(({ step }) => step.kind === 'updated' || step.kind === 'merged');
  if (replaced.length === 0) return t('None of your code was changed.');
  return plural(
    'Each exercise was backed up before it was changed. Run "npx course undo" to restore it.',
    'Each exercise was backed up before it was changed. Run "npx course undo" to restore them, most recent first.',
    replaced.length,
  );
}
