import { resolve } from 'node:path';
import { readCatalog } from '../../exercises/index.ts';
import { courseRoot, courseVersion } from '../../grader/index.ts';
import {
  completeClone,
  countGradedExercises,
  courseContents,
  createWorkspace,
  defaultWorkspace,
  describeEarlierWork,
  describeLostWorkspace,
  findEarlierWork,
  findLostWorkspace,
  findWorkspace,
  findWorkspaceDir,
  isWorkspace,
  type LostWorkspace,
  listLostWorkspaces,
  planRestore,
  quotePath,
  restoreWorkspace,
  statePath,
  syncMirror,
  type Workspace,
} from '../../learner/index.ts';
import { UsageError } from '../../platform/index.ts';
import { t } from '../../text/messages.ts';
import { applyReplacement, describeApplied } from './apply-replacement.ts';
import { askIfAttended } from './confirm.ts';
import { printWithNextStep } from './print-next-step.ts';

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
  const search = { from, flag: dir, courseVersion };
  const wasCloned = completeClone(search, () => readCatalog(courseRoot)) !== null;
  const lines: string[] = [];
  if (isWorkspace(dir)) {
    const workspace = findWorkspace(search);
    const { mirror = '', hasNews } = syncMirror(dir);
    if (hasNews) lines.push(t('Restored your progress from the copy in {path}.', { path: mirror }));
    lines.push(...(await restoreLostFiles(workspace, options)));
  }
  if (lines.length > 0) return printWithNextStep(dir, lines);
  const lost = findLostWorkspace(dir);
  if (!lost) throw nothingToRestoreError(dir);
  if (!wasCloned && !options.yes && countGradedExercises(statePath(dir)) > 0)
    await confirmMerge(lost);
  await restoreLostWorkspace(lost, options);
}

/** Restores a deleted workspace, or adds its work to the one that has taken its place. */
export async function restoreLostWorkspace(
  lost: LostWorkspace,
  options: RestoreOptions,
): Promise<void> {
  const { workspace, files } = restoreWorkspace(lost, courseContents(readCatalog(courseRoot)));
  printWithNextStep(lost.dir, [
    describeLostWorkspace(lost),
    t('Restored it to {dir}.', { dir: lost.dir }),
    ...files.map((file) => `  ${file}`),
    ...(await restoreLostFiles(workspace, options)),
  ]);
}

/** Returns lines that say what was restored or skipped, or none if nothing is lost. */
async function restoreLostFiles(workspace: Workspace, options: RestoreOptions): Promise<string[]> {
  const catalog = readCatalog(courseRoot);
  const retry = `npx course init ${quotePath(workspace.dir, process.cwd())} --restore --yes`;
  const lines: string[] = [];
  let isReversible = false;
  for (const replacement of planRestore(workspace, catalog)) {
    const applied = await applyReplacement({ workspace, catalog }, replacement, options);
    lines.push(...describeApplied(applied, retry));
    isReversible ||= applied.replaced.some(({ backupPath }) => backupPath);
  }
  if (lines.length > 0) createWorkspace(workspace.dir, courseContents(catalog));
  if (isReversible) lines.push(t('"npx course undo" reverses this, one exercise at a time.'));
  return lines;
}

/** The earlier work may be what the learner left behind on purpose, and progress can't be unmerged. */
async function confirmMerge(lost: LostWorkspace): Promise<void> {
  const { dir } = lost;
  const problem = [
    t('Nothing is missing from {dir}, but there was an earlier workspace in its place.', { dir }),
    describeLostWorkspace(lost),
  ].join('\n');
  const answer = await askIfAttended(`${problem}\n${t('Add that work to this workspace?')}`);
  if (answer === 'yes') return;
  throw new UsageError(
    answer === 'unanswered' ? problem : t('Nothing was changed.'),
    t('To add that work to this workspace, run this command again with --yes.'),
  );
}

function nothingToRestoreError(dir: string): UsageError {
  const elsewhere = {
    ...findEarlierWork(process.cwd(), dir),
    lost: listLostWorkspaces()[0] ?? null,
  };
  if (isWorkspace(dir))
    return new UsageError(
      t('Nothing is missing from {dir}, and no saved version is newer than your files.', { dir }),
      t('To go back to an earlier version, run `npx course reset EXERCISE --list`.'),
    );
  return new UsageError(
    t("There's no deleted workspace to restore in {dir}.", { dir }),
    describeEarlierWork(elsewhere, process.cwd()).join('\n') ||
      t(
        'Pass the path that the workspace had. To restore a single file, run `npx course reset EXERCISE --to graded`.',
      ),
  );
}
