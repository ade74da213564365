// Records where the course is on this computer, for the launcher in launcher-script.ts, which reads
// the `const program` line. The record is a script because an older package.json has it as its bin.
import { chmodSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { getUserDirectory } from '../platform/index.ts';
import { replaceManagedFile } from './disk/replace-file.ts';
import { readIfExists } from './disk/try-read.ts';
import { repairNpxCache } from './npx-cache.ts';

/** Returns whether the record in `stateDir` is up to date and runs `program`. */
export function isProgramRecorded(stateDir: string, program: string): boolean {
  return readIfExists(join(stateDir, 'run.mjs')) === formatLauncherScript(program);
}

/** Records the path of `program`, the course's entry script, in `stateDir`. */
export function recordProgram(stateDir: string, program: string): void {
  const path = join(stateDir, 'run.mjs');
  replaceManagedFile(path, formatLauncherScript(program));
  chmodSync(path, 0o755);
}

/**
 * Updates the state outside the workspace that `npx course` needs in a fresh clone or after
 * `git clean -x`. Never throws.
 */
export function prepareNpx(dir: string, program: string): void {
  repairNpxCache(dir);
  try {
    const data = getUserDirectory('data');
    if (data === undefined || isProgramRecorded(data, program)) return;
    mkdirSync(data, { recursive: true, mode: 0o700 });
    recordProgram(data, program);
  } catch {
    // For example, the home directory is read-only. The launcher has other places to look.
  }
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
