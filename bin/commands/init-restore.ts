import { resolve } from 'node:path';
import { type Exercise, readCatalog } from '../../exercises/index.ts';
import { courseRoot, courseVersion } from '../../grader/index.ts';
import {
  completeClone,
  countExercises,
  courseContents,
  createWorkspace,
  defaultWorkspace,
  describeEarlierWork,
  describeEarlierWorkspace,
  describeLostWorkspace,
  findBetterVersion,
  findEarlierWork,
  findLostWorkspace,
  findWorkspace,
  findWorkspaceDir,
  formatScore,
  isWorkspace,
  type LostWorkspace,
  listLostWorkspaces,
  openProgress,
  planRestore,
  quotePath,
  restoreWorkspace,
  shortenId,
  statePath,
  syncMirror,
  type Workspace,
} from '../../learner/index.ts';
import { UsageError } from '../../platform/index.ts';
import { t } from '../../text/messages.ts';
import { readCurrentProgress } from '../status.ts';
import { printText } from '../terminal.ts';
import { type AppliedReplacement, applyReplacement, describeApplied } from './apply-replacement.ts';
import { confirmIfAttended } from './confirm.ts';
import { formatWorkspaceFlag, printWithNextStep } from './print-next-step.ts';

interface RestoreOptions {
  readonly yes?: boolean;
}

/** Restores the work that an existing workspace has lost, or else a deleted workspace. */
export async function initRestore(
  name: string | undefined,
  options: RestoreOptions,
): Promise<void> {
  const from = process.cwd();
  const dir =
    name === undefined
      ? (findWorkspaceDir(from) ?? findEarlierWork(from).lost?.dir ?? resolve(defaultWorkspace))
      : resolve(name);
  const catalog = readCatalog(courseRoot);
  const search = { from, flag: dir, courseVersion };
  const wasCloned = completeClone(search, () => catalog) !== null;
  const existing = isWorkspace(dir) ? findWorkspace(search) : null;
  const { mirror = '', hasNewWork } = existing ? syncMirror(dir) : { hasNewWork: false };
  const files = existing ? await restoreLostFiles(existing, catalog, options) : null;
  const lines = [
    ...(hasNewWork ? [t('Restored your progress from the copy in {path}.', { path: mirror })] : []),
    ...(files?.lines ?? []),
  ];
  const lost =
    hasNewWork || files?.hasRestored ? null : findLostWorkspace(dir, { ignoreSiblings: true });
  if (lost) {
    const needsAsking = !wasCloned && !options.yes && countExercises(statePath(dir)) > 0;
    if (needsAsking && !(await confirmMerge(lost)))
      return printText(`${t('Nothing was changed.')}\n`);
    return restoreLostWorkspace(lost, catalog, options);
  }
  if (!existing) throw nothingToRestoreError(dir);
  const advice = await describeOtherWork(existing, catalog);
  if (lines.length > 0) return printWithNextStep(dir, [...lines, ...advice]);
  throw new UsageError(
    t('No files are missing from {dir}.', { dir }),
    advice.join('\n') ||
      t('To go back to an earlier version, run `npx course reset EXERCISE --list`.'),
  );
}

/** Restores a deleted workspace, or adds its work to the one that has taken its place. */
export async function restoreLostWorkspace(
  lost: LostWorkspace,
  catalog: readonly Exercise[],
  options: RestoreOptions,
): Promise<void> {
  const { workspace, files } = restoreWorkspace(lost, courseContents(catalog));
  printWithNextStep(lost.dir, [
    describeLostWorkspace(lost),
    t('Restored it to {dir}.', { dir: lost.dir }),
    ...files.map((file) => `  ${file}`),
    ...(await restoreLostFiles(workspace, catalog, options)).lines,
    ...(await describeOtherWork(workspace, catalog)),
  ]);
}

/** Returns lines that say what was restored or skipped, or none if nothing is lost. */
async function restoreLostFiles(
  workspace: Workspace,
  catalog: readonly Exercise[],
  options: RestoreOptions,
): Promise<{ lines: string[]; hasRestored: boolean }> {
  const retry = `npx course init ${quotePath(workspace.dir, process.cwd())} --restore --yes`;
  const results: AppliedReplacement[] = [];
  for (const replacement of planRestore(workspace, catalog))
    results.push(await applyReplacement({ workspace, catalog }, replacement, options));
  const lines = results.flatMap((applied) => describeApplied(applied, retry));
  const replaced = results.flatMap((applied) => applied.replaced);
  // The stubs and other files that were deleted along with the work come back too.
  if (replaced.some(({ backupPath }) => !backupPath))
    createWorkspace(workspace.dir, courseContents(catalog));
  if (replaced.some(({ backupPath }) => backupPath))
    lines.push(t('"npx course undo" reverses this, one exercise at a time.'));
  return { lines, hasRestored: replaced.length > 0 };
}

/** Points to what restoring leaves to the learner: better versions, and other earlier workspaces. */
async function describeOtherWork(
  workspace: Workspace,
  exercises: readonly Exercise[],
): Promise<string[]> {
  const catalog = exercises.filter((each) => findBetterVersion(workspace, each));
  // A file whose score isn't known yet may turn out to be just as good.
  await readCurrentProgress({ workspace, catalog, progress: openProgress(workspace) });
  const better = catalog.flatMap((exercise) => {
    const version = findBetterVersion(workspace, exercise);
    if (!version) return [];
    const values = { file: exercise.file, score: formatScore(version.score) };
    const command = `npx course reset ${exercise.id} --to ${shortenId(version.id)}`;
    return [
      t('Kept {file}. A saved version is better ({score}). To restore it:', values),
      `  ${command}${formatWorkspaceFlag(workspace.dir)}`,
    ];
  });
  return [...better, ...describeEarlierWorkspace(workspace, process.cwd())];
}

/** The earlier work may be what the learner left behind on purpose, and progress can't be unmerged. */
async function confirmMerge(lost: LostWorkspace): Promise<boolean> {
  const problem = [
    t('{dir} has work of its own, but there was an earlier workspace in its place.', {
      dir: lost.dir,
    }),
    describeLostWorkspace(lost),
  ].join('\n');
  const answer = await confirmIfAttended(`${problem}\n${t('Add that work to this workspace?')}`);
  if (answer !== 'unanswered') return answer === 'yes';
  throw new UsageError(
    problem,
    t('To add that work to this workspace, run this command again with --yes.'),
  );
}

function nothingToRestoreError(dir: string): UsageError {
  const elsewhere = {
    ...findEarlierWork(process.cwd(), dir),
    lost: listLostWorkspaces()[0] ?? null,
  };
  const advice = t(
    'Pass the path that the workspace had. To restore a single file, run `npx course reset EXERCISE --to graded`.',
  );
  return new UsageError(
    t("There's no deleted workspace to restore in {dir}.", { dir }),
    [...describeEarlierWork(elsewhere, process.cwd()), ...(elsewhere.lost ? [] : [advice])].join(
      '\n',
    ),
  );
}
