import { chmodSync, existsSync, readFileSync } from 'node:fs';
import { replaceOwnFile } from './disk/replace-file.ts';
import { statePath } from './workspace.ts';

/** Below the workspace. Its package.json names it, so that `npx course` finds this course and not another package of that name. */
export const launcherFile = '.course/run.mjs';

/** Whether `npx course` in the workspace runs `program`. */
export function hasLauncher(dir: string, program: string): boolean {
  const path = statePath(dir, 'run.mjs');
  return existsSync(path) && readFileSync(path, 'utf8') === launcherText(program);
}

/** Lets `npx course` in the workspace run `program`, this course's own. */
export function putLauncher(dir: string, program: string): void {
  const path = statePath(dir, 'run.mjs');
  replaceOwnFile(path, launcherText(program));
  chmodSync(path, 0o755);
}

function launcherText(program: string): string {
  return `#!/usr/bin/env node
// \`npx course\` in this directory runs this file. The course regenerates it after moving.
import { existsSync } from 'node:fs';
import { pathToFileURL } from 'node:url';

const program = ${JSON.stringify(program)};
if (existsSync(program)) await import(pathToFileURL(program));
else {
  console.error(\`The course is no longer in \${program}.
Go to its new directory and run: npx course launch --workspace \${JSON.stringify(process.cwd())}\`);
  process.exitCode = 2;
}
`;
}
