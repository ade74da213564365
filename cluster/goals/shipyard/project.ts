// The directory that the learner works in, with the app and its build script.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { courseRoot } from '../../../grader/index.ts';

export const password = 'rusty-anchor-4711';

const gitignore = `# Secrets, logs, images, and whatever you unpack from them.
.env
*.log
*.tar
*/
`;

/** Creates whichever of the files are missing. The others stay as they are, and outlive the goal. */
export function createProject(workspace: string): void {
  const files = {
    '.gitignore': gitignore,
    '.env': `PASSWORD=${password}\n`,
    'server.js': readOriginal('server.js'),
    'build.js': readOriginal('build.js'),
  };
  const dir = join(workspace, 'shipyard');
  mkdirSync(dir, { recursive: true });
  for (const [file, text] of Object.entries(files)) {
    if (!existsSync(join(dir, file))) writeFileSync(join(dir, file), text);
  }
}

/** Leaves a 3 MB file where `COPY . /app` picks it up, as real tools do. */
export function createLargeLog(workspace: string): void {
  const dir = join(workspace, 'shipyard');
  mkdirSync(dir, { recursive: true });
  writeFileSync(join(dir, 'load-test.log'), 'GET / 200 OK 1ms\n'.repeat(180_000));
}

function readOriginal(file: string): string {
  return readFileSync(join(courseRoot, 'cluster', 'goals', 'shipyard', 'app', file), 'utf8');
}
