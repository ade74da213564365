import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { readCatalog } from '../../exercises/index.ts';
import { courseRoot } from '../../grader/index.ts';
import {
  catchUpWithMirror,
  courseContents,
  createWorkspace,
  defaultWorkspace,
  describeEarlierWork,
  describeLostWorkspace,
  findEarlierWork,
  findLostWorkspace,
  isWorkspace,
  type LostWorkspace,
  syncMirror,
} from '../../learner/index.ts';
import { joinItems, plural, t } from '../../text/messages.ts';
import { activateLanguage, getCurrentLanguage } from '../choose-language.ts';
import { confirmIfAttended } from './confirm.ts';
import { initFresh } from './init-fresh.ts';
import { initRestore, restoreLostWorkspace } from './init-restore.ts';
import { printWithNextStep } from './print-next-step.ts';
import { printProjectProblems } from './print-project-problems.ts';

interface InitOptions {
  readonly restore?: boolean;
  readonly fresh?: boolean;
  readonly yes?: boolean;
}

/**
 * Creates the workspace, or adds the missing files to an existing one, without overwriting anything.
 * Offers to restore a workspace that has disappeared.
 */
export async function init(name?: string, options: InitOptions = {}): Promise<void> {
  const dir = resolve(name ?? defaultWorkspace);
  activateLanguage(getCurrentLanguage(dir));
  if (options.restore) return initRestore(name, options);
  if (options.fresh) return initFresh(name, options);
  // A git clone has its files, and gets its state back without being asked.
  const isNew = !isWorkspace(dir) && !existsSync(resolve(dir, 'package.json'));
  const lost = isNew ? findLostWorkspace(dir) : null;
  if (lost && (await confirmRestore(lost)))
    return restoreLostWorkspace(lost, readCatalog(courseRoot), options);
  const earlier =
    isNew && name === undefined ? findEarlierWork(process.cwd()) : { lost, nearby: [] };
  create(dir, isNew ? describeEarlierWork(earlier, process.cwd()) : null);
}

async function confirmRestore(lost: LostWorkspace): Promise<boolean> {
  const lines = [
    t('Your earlier workspace in {dir} is gone.', { dir: lost.dir }),
    describeLostWorkspace(lost),
    t('Restore it instead of starting over?'),
  ];
  return (await confirmIfAttended(lines.join('\n'))) === 'yes';
}

/** `earlierWork` is null if the workspace isn't new. */
function create(dir: string, earlierWork: readonly string[] | null): void {
  const catalog = readCatalog(courseRoot);
  const { workspace, created, unchanged, upgraded } = createWorkspace(dir, courseContents(catalog));
  if (earlierWork) syncMirror(workspace.dir);
  const notice = catchUpWithMirror(workspace, () => catalog, { from: process.cwd() });
  const notes = [...(earlierWork ?? []), ...(notice ? [notice] : [])];
  printWithNextStep(workspace.dir, [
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
      ? [plural('Left {count} file unchanged.', 'Left {count} files unchanged.', unchanged.length)]
      : []),
    ...(upgraded.length > 0
      ? [t('Updated, keeping your settings: {files}', { files: joinItems(upgraded) })]
      : []),
    ...(notes.length > 0 ? ['', ...notes] : []),
  ]);
  printProjectProblems(workspace.dir);
}
