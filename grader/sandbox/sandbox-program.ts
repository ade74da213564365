import { existsSync } from 'node:fs';
import { builtFile } from '../bundle/built-file.ts';
import { courseRoot } from '../course-root.ts';

/**
 * Returns the path of the script that runs inside a sandbox. Throws if the course hasn't been
 * built.
 */
export function getSandboxProgram(): string {
  const path = builtFile('box.cjs');
  if (!existsSync(path))
    throw new Error(`${path} is missing: run "npm run build" in ${courseRoot}`);
  return path;
}
