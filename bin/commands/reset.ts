import type { Exercise } from '../../exercises/index.ts';
import {
  describeEarlierWorkspace,
  formatVersions,
  type LearnerSession,
  planReset,
  type ReplacedFile,
  recallVerdict,
  recheckPasses,
  replaceFiles,
  requireVersion,
  shortenId,
} from '../../learner/index.ts';
import { UsageError } from '../../platform/index.ts';
import { findExercise } from '../../presenter/index.ts';
import { padToWidth, widthOf } from '../../text/index.ts';
import { t } from '../../text/messages.ts';
import { openSession } from '../session.ts';
import { printText } from '../terminal.ts';
import { withLazyGrader } from '../with-grader.ts';
import { applyReplacement, describeApplied, listRisks } from './apply-replacement.ts';
import { confirm } from './confirm.ts';
import { addWorkspaceFlag } from './workspace-flag.ts';

interface ResetOptions {
  readonly list?: boolean;
  readonly to?: string;
  readonly yes?: boolean;
  readonly workspace?: string;
}

/** Lists an exercise's versions, or saves its files and restores one of them or the stub. */
export async function reset(id: string, options: ResetOptions): Promise<void> {
  const session = await openSession(options.workspace);
  const { catalog, workspace } = session;
  const exercise = findExercise(catalog, id, workspace);
  recallVerdict(workspace, exercise);
  if (options.list || options.to === 'passing')
    await withLazyGrader((getGrader) => recheckPasses({ workspace, getGrader }, exercise));
  const run = options.list ? listVersions : options.to === undefined ? resetToStub : resetToVersion;
  const lines = await run(session, exercise, options);
  printText(addWorkspaceFlag(`${lines.join('\n')}\n`, options));
}

function listVersions({ workspace }: LearnerSession, exercise: Exercise): string[] {
  const { id, file } = exercise;
  const versions = formatVersions(workspace, exercise);
  if (versions.length === 0)
    return [
      t("{file} has no saved versions yet. One is saved whenever it's graded.", { file }),
      ...describeEarlierWorkspace(workspace, process.cwd()),
    ];
  const [timeWidth, scoreWidth] = (['time', 'score'] as const).map((column) =>
    Math.max(...versions.map((version) => widthOf(version[column]))),
  );
  // The newest comes last, so that it's still on the screen after a long list.
  const rows = versions.toReversed().map((version) => {
    const cells = [padToWidth(version.time, timeWidth!), padToWidth(version.score, scoreWidth!)];
    const note = version.isCurrent ? t('version::your file now') : '';
    return ['', version.id, ...cells, note].join('  ').trimEnd();
  });
  return [
    t('Saved versions of {file}, oldest first:', { file }),
    ...rows,
    '',
    t('To restore one, run: npx course reset {id} --to ID', { id }),
  ];
}

async function resetToVersion(
  session: LearnerSession,
  exercise: Exercise,
  options: ResetOptions,
): Promise<string[]> {
  const { file } = exercise;
  const selector = parseVersion(options.to!);
  const { id, score, sources } = requireVersion(session.workspace, exercise, selector);
  const replacement = planReset(session.workspace, exercise, sources);
  const applied = await applyReplacement(session, replacement, options);
  const retry = `npx course reset ${exercise.id} --to ${shortenId(id)} --yes`;
  const lines = describeApplied(applied, retry);
  if (applied.replaced.some(({ backupPath }) => backupPath))
    lines.push(t('To reverse this, run "npx course undo".'));
  if (selector === 'passing' && !score?.passed)
    return [
      t("The last version of {file} that passed doesn't any more, and no other one does.", {
        file,
      }),
      ...lines,
      t('To see why: npx course grade {id}', { id: exercise.id }),
    ];
  if (lines.length > 0) return lines;
  return selector === 'passing'
    ? [t('{file} is already your last passing version.', { file })]
    : [t('{file} is already that version.', { file })];
}

function parseVersion(value: string): string {
  if (/^(passing|graded|[1-9]\d*|[0-9a-f]{4,})$/.test(value)) return value;
  throw new UsageError(
    t('"{value}" is not a valid version for --to.', { value }),
    t(
      'Use "passing", "graded", or the id of a version. To see the ids, use --list instead of --to.',
    ),
  );
}

async function resetToStub(
  session: LearnerSession,
  exercise: Exercise,
  { yes }: ResetOptions,
): Promise<string[]> {
  const { file } = exercise;
  if (!yes && !process.stdin.isTTY)
    throw new UsageError(
      t("Resetting {file} needs your confirmation, but there's no terminal to prompt in.", {
        file,
      }),
      t('Add --yes to confirm.'),
    );
  const replacement = planReset(session.workspace, exercise);
  const warnings = (await listRisks(session, replacement)).map(({ message }) => message);
  const question = t('Reset {file} to the stub? Your version will be backed up.', { file });
  if (!yes && !(await confirm([...warnings, question].join('\n'))))
    return [t('Nothing was changed.')];
  const [replaced] = replaceFiles(session.workspace, replacement);
  return [...(yes ? warnings : []), ...describeReset(file, replaced)];
}

function describeReset(file: string, replaced: ReplacedFile | undefined): string[] {
  if (!replaced) return [t('{file} is already identical to the stub.', { file })];
  if (!replaced.backupPath)
    return [t('{file} was missing, so it was recreated from the stub.', { file })];
  const summary = t(
    'Reset {file} to the stub. Your version is backed up; run "npx course undo" to restore it.',
    { file },
  );
  return [summary, `  ${replaced.backupPath}`];
}
