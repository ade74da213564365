import { relative, resolve } from 'node:path';
import { readCatalog } from '../../exercises/index.ts';
import { courseRoot } from '../../grader/index.ts';
import { courseContents, createWorkspace, defaultWorkspace } from '../../learner/index.ts';
import { countNoun } from '../../text/words.ts';
import { printText } from '../terminal.ts';

/** Makes the workspace, or completes one; never overwrites. */
export function init(dir: string = defaultWorkspace): void {
  const { workspace, created, kept, progressFrom } = createWorkspace(
    resolve(dir),
    courseContents(readCatalog(courseRoot)),
  );
  const lines = [
    created.length > 0
      ? `Created ${countNoun(created.length, 'file')} in ${workspace.dir}:`
      : `${workspace.dir} is already set up.`,
    ...created.map((file) => `  ${file}`),
    ...(kept.length > 0 ? [`Left unchanged: ${kept.join(', ')}`] : []),
    ...(progressFrom ? [`Restored your progress from the copy in ${progressFrom}.`] : []),
    '',
    `Next: npx course launch${nextFolder(workspace.dir)}`,
  ];
  printText(`${lines.join('\n')}\n`);
}

/** `course launch` finds ./my-cluster by itself; another folder has to be named. */
function nextFolder(dir: string): string {
  const near = relative(process.cwd(), dir);
  return near === defaultWorkspace || near === '' ? '' : ` --workspace ${JSON.stringify(near)}`;
}
