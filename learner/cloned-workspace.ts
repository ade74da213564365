import { existsSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { unlessMissing } from './disk/disk-trouble.ts';
import {
  defaultWorkspace,
  listFoldersUpward,
  statePath,
  type WorkspaceSearch,
} from './workspace.ts';
import { packageDescription } from './workspace-files.ts';

/**
 * A workspace that came by `git clone`: git leaves out `.course/`, with the progress and the types. It is the nearest one
 * upward, else `./my-cluster`, or the one that `--workspace` names. Null where there is none.
 */
export function findClonedWorkspace({ from, flag }: WorkspaceSearch): string | null {
  const near =
    flag === undefined
      ? [...listFoldersUpward(from), join(from, defaultWorkspace)]
      : [resolve(from, flag)];
  return near.find((dir) => isOurs(dir) && !existsSync(statePath(dir))) ?? null;
}

/** Its package.json was given with the workspace, and no learner has a reason to change this line. */
function isOurs(dir: string): boolean {
  const text = unlessMissing(() => readFileSync(join(dir, 'package.json'), 'utf8'), '');
  return text.includes(JSON.stringify(packageDescription));
}
