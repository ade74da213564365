import { chmodSync, existsSync, readFileSync } from 'node:fs';
import { replaceManagedFile } from './disk/replace-file.ts';
import { statePath } from './workspace.ts';

/**
 * The launcher script, relative to the workspace. package.json lists it as a bin, so `npx course`
 * runs this course and not the npm package of the same name.
 */
export const launcherFile = '.course/run.mjs';

/** Returns whether the workspace's launcher is up to date and runs `program`. */
export function hasLauncher(dir: string, program: string): boolean {
  const path = statePath(dir, 'run.mjs');
  return existsSync(path) && readFileSync(path, 'utf8') === formatLauncherScript(program);
}

/**
 * Writes the script that makes `npx course` in the workspace run `program`, the course's entry
 * script.
 */
export function writeLauncher(dir: string, program: string): void {
  const path = statePath(dir, 'run.mjs');
  replaceManagedFile(path, formatLauncherScript(program));
  chmodSync(path, 0o755);
}

function formatLauncherScript(program: string): string {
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
