import { existsSync } from 'node:fs';
import { relative, resolve } from 'node:path';
import { readCatalog } from '../../exercises/index.ts';
import { courseRoot, courseVersion } from '../../grader/index.ts';
import {
  courseContents,
  defaultWorkspace,
  describeEarlierWork,
  describeLostWorkspace,
  enclosingWorkspace,
  findEarlierWork,
  findLostWorkspace,
  findWorkspace,
  type LostWorkspace,
  listLostWorkspaces,
  restoreLostFiles,
  restoreWorkspace,
  startWorkspace,
  statePath,
} from '../../learner/index.ts';
import { UsageError } from '../../platform/index.ts';
import { joinItems, plural, t } from '../../text/messages.ts';
import { activateLanguage, getCurrentLanguage } from '../choose-language.ts';
import { printText } from '../terminal.ts';
import { confirm } from './confirm.ts';
import { printProjectProblems } from './print-project-problems.ts';

interface InitOptions {
  readonly restore?: boolean;
}

/** Scripts can run in a terminal too, so the prompt must time out. */
const promptTimeoutMs = 60_000;

/**
 * Creates the workspace, or adds the missing files to an existing one, without overwriting anything.
 * Offers to restore a workspace that has disappeared.
 */
export async function init(name?: string, options: InitOptions = {}): Promise<void> {
  const dir = resolve(name ?? defaultWorkspace);
  activateLanguage(getCurrentLanguage(dir));
  if (options.restore) return restoreOnRequest(name);
  // A git clone has its files, and gets its state back without being asked.
  const isNew = !existsSync(statePath(dir)) && !existsSync(resolve(dir, 'package.json'));
  const lost = isNew ? findLostWorkspace(dir) : null;
  if (lost && (await confirmRestore(lost))) return restore(lost);
  const earlier =
    isNew && name === undefined ? findEarlierWork(process.cwd()) : { lost, nearby: [] };
  create(dir, describeEarlierWork(earlier, process.cwd()));
}

/** Restores the files that an existing workspace has lost, or else a deleted workspace. */
function restoreOnRequest(name: string | undefined): void {
  const from = process.cwd();
  const chosen = name === undefined ? enclosingWorkspace(from) : resolve(name);
  const lost = chosen ? findLostWorkspace(chosen) : findEarlierWork(from).lost;
  const dir = chosen ?? lost?.dir ?? resolve(defaultWorkspace);
  const contents = courseContents(readCatalog(courseRoot));
  const files =
    enclosingWorkspace(dir) === dir
      ? restoreLostFiles(findWorkspace({ from: dir, courseVersion }), contents)
      : [];
  if (files.length > 0)
    printRestored(dir, [t('Restored these files as they were last graded:')], files);
  else if (lost) restore(lost);
  else throw nothingToRestoreError(dir);
}

function nothingToRestoreError(dir: string): UsageError {
  const elsewhere = {
    ...findEarlierWork(process.cwd(), dir),
    lost: listLostWorkspaces()[0] ?? null,
  };
  return new UsageError(
    t("There's no deleted workspace to restore in {dir}.", { dir }),
    describeEarlierWork(elsewhere, process.cwd()).join('\n') ||
      t(
        'Pass the path that the workspace had. To restore a single file, run `npx course reset EXERCISE --to graded`.',
      ),
  );
}

async function confirmRestore(lost: LostWorkspace): Promise<boolean> {
  if (!process.stdin.isTTY || !process.stdout.isTTY || process.env.CI) return false;
  const gone = t('Your earlier workspace in {dir} is gone.', { dir: lost.dir });
  printText(`${gone}\n${describeLostWorkspace(lost)}\n`);
  return confirm(t('Restore it instead of starting over?'), AbortSignal.timeout(promptTimeoutMs));
}

function restore(lost: LostWorkspace): void {
  const { files } = restoreWorkspace(lost, courseContents(readCatalog(courseRoot)));
  const heading = [describeLostWorkspace(lost), t('Restored it to {dir}.', { dir: lost.dir })];
  printRestored(lost.dir, heading, files);
}

function printRestored(dir: string, heading: readonly string[], files: readonly string[]): void {
  const lines = [
    ...heading,
    ...files.map((file) => `  ${file}`),
    '',
    t('Next: {command}', { command: `npx course launch${formatWorkspaceFlag(dir)}` }),
  ];
  printText(`${lines.join('\n')}\n`);
}

function create(dir: string, notes: readonly string[]): void {
  const { workspace, created, unchanged, upgraded, progressFrom } = startWorkspace(
    dir,
    courseContents(readCatalog(courseRoot)),
  );
  const lines = [
    created.length > 0
      ? plural(
          'Created {count} file in {dir}:',
          'Created {count} files in {dir}:',
          created.length,
          { dir: workspace.dir },
        )
      : t('{dir} is already set up.', { dir: workspace.dir }),
    ...created.map((file) => `  ${file}`),
    ...(unchanged.length > 0
      ? [t('Left unchanged: {files}', { files: joinItems(unchanged) })]
      : []),
    ...(upgraded.length > 0
      ? [t('Updated, keeping your settings: {files}', { files: joinItems(upgraded) })]
      : []),
    ...(progressFrom
      ? [t('Restored your progress from the copy in {path}.', { path: progressFrom })]
      : []),
    ...(notes.length > 0 ? ['', ...notes] : []),
    '',
    t('Next: {command}', { command: `npx course launch${formatWorkspaceFlag(workspace.dir)}` }),
  ];
  printText(`${lines.join('\n')}\n`);
  printProjectProblems(workspace.dir);
}

/**
 * Returns the `--workspace` flag that `course launch` needs, unless it finds the workspace by
 * itself, as it does ./my-cluster.
 */
function formatWorkspaceFlag(dir: string): string {
  const relativePath = relative(process.cwd(), dir);
  return relativePath === defaultWorkspace || relativePath === ''
    ? ''
    : ` --workspace ${JSON.stringify(relativePath)}`;
}
