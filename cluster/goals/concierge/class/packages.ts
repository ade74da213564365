import { execFileSync } from 'node:child_process';
import { existsSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { isWorldReadable } from '../../../../grader/hosting.ts';
import { projectGrading } from '../../../../grader/index.ts';

/**
 * Returns the path of each package directory that the teacher has installed, by its name. If the
 * sandbox will run as another user, those that are private, as below /root, are copied to `copyDir`.
 */
export function findPackages(packagesDir: string, copyDir?: string): Map<string, string> {
  const names = projectGrading.packageFolders.filter((name) => existsSync(join(packagesDir, name)));
  return new Map(
    names.map((name) => {
      const path = realpathSync(join(packagesDir, name));
      return [name, !copyDir || isWorldReadable(path) ? path : copy(path, join(copyDir, name))];
    }),
  );
}

function copy(from: string, to: string): string {
  // Python only uses a compiled file if its source has kept its time.
  execFileSync('cp', ['-RP', '--preserve=timestamps', from, to]);
  execFileSync('chmod', ['-R', 'a+rX', to]);
  return to;
}
