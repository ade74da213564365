import { resolve } from 'node:path';
import { MachineFault } from '../../grader/index.ts';
import { quotePath } from '../../learner/index.ts';
import { UsageError } from '../../platform/index.ts';

interface WorkspaceOption {
  readonly workspace?: string;
}

/**
 * Appends `--workspace` to the commands suggested in `text` if the user passed it, because they
 * would otherwise reach a different workspace and its cluster.
 */
export function addWorkspaceFlag(text: string, { workspace }: WorkspaceOption): string {
  if (workspace === undefined) return text;
  const cwd = process.cwd();
  const flag = ` --workspace ${quotePath(resolve(cwd, workspace), cwd)}`;
  return text.replace(
    /npx course (cluster [a-z]+|reset [\w/-]+|undo|scene|simulate|solution|list|built|quiz)/g,
    (command) => command + flag,
  );
}

/**
 * Applies `addWorkspaceFlag` to a machine error's suggested fix. Returns any other error unchanged.
 */
export function addWorkspaceFlagToError(error: Error, options: WorkspaceOption): Error {
  if (!(error instanceof MachineFault)) return error;
  return new UsageError(error.what, addWorkspaceFlag(error.fix, options));
}
