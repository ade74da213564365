import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { InstalledCourse } from './installed-course.ts';
import type { Row } from './row.ts';

const packagesAllowed = 40;

/** What a learner downloads. */
export async function installRows({ modules, root }: InstalledCourse): Promise<Row[]> {
  const packages = packagesIn(modules);
  return [
    {
      name: 'production install, size',
      ours: bytesBelow(modules) / 1e6,
      peer: 'the course alone',
      theirs: bytesBelow(root) / 1e6,
      unit: 'MB',
    },
    {
      name: 'production install, packages',
      ours: packages,
      peer: 'allowed',
      theirs: packagesAllowed,
      unit: '',
      target: `<= ${packagesAllowed}`,
      met: packages <= packagesAllowed,
    },
  ];
}

function packagesIn(modules: string): number {
  const lock = JSON.parse(readFileSync(join(modules, '.package-lock.json'), 'utf8'));
  return Object.keys(lock.packages).length;
}

function bytesBelow(folder: string): number {
  return readdirSync(folder, { withFileTypes: true }).reduce((sum, entry) => {
    const path = join(folder, entry.name);
    if (entry.isDirectory()) return sum + bytesBelow(path);
    return sum + (entry.isFile() ? statSync(path).size : 0);
  }, 0);
}
