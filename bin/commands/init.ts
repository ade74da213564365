import { relative, resolve } from 'node:path';
import { readCatalog } from '../../exercises/index.ts';
import { courseRoot } from '../../grader/index.ts';
import { courseContents, createWorkspace, defaultWorkspace } from '../../learner/index.ts';
import { pluralize } from '../../text/words.ts';
import { printText } from '../terminal.ts';

/**
 * Creates the workspace, or adds the missing files to an existing one. Never overwrites anything.
 */
export function init(dir: string = defaultWorkspace): void {
  const { workspace, created, unchanged, progressFrom } = createWorkspace(
    resolve(dir),
    courseContents(readCatalog(courseRoot)),
  );
  const lines = [
    created.length > 0
      ? `Created ${pluralize(created.length, 'file')} in ${workspace.dir}:`
      : `${workspace.dir} is already set up.`,
    ...created.map((file) => `  ${file}`),
    ...(unchanged.length > 0 ? [`Left unchanged: ${unchanged.join(', ')}`] : []),
    ...(progressFrom ? [`Restored your progress from the copy in ${progressFrom}.`] : []),
    '',
    `Next: npx course launch${formatWorkspaceFlag(workspace.dir)}`,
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
