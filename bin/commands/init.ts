import { relative, resolve } from 'node:path';
import { readCatalog } from '../../exercises/index.ts';
import { courseRoot } from '../../grader/index.ts';
import { courseContents, createWorkspace, defaultWorkspace } from '../../learner/index.ts';
import { joinItems, plural, t } from '../../text/messages.ts';
import { activateLanguage, getCurrentLanguage } from '../choose-language.ts';
import { printText } from '../terminal.ts';

/**
 * Creates the workspace, or adds the missing files to an existing one. Never overwrites anything.
 */
export function init(dir: string = defaultWorkspace): void {
  activateLanguage(getCurrentLanguage(dir));
  const { workspace, created, unchanged, progressFrom } = createWorkspace(
    resolve(dir),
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
    ...(progressFrom
      ? [t('Restored your progress from the copy in {path}.', { path: progressFrom })]
      : []),
    '',
    t('Next: {command}', { command: `npx course launch${formatWorkspaceFlag(workspace.dir)}` }),
  ];
  printText(`${lines.join('\n')}\n`);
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
