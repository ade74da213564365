import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { InstalledCourse } from './installed-course.ts';
import type { Row } from './row.ts';

const maxPackages = 40;

/** Measures the size and package count of a production install. */
export async function benchInstall({ modules, root }: InstalledCourse): Promise<Row[]> {
  const packages = countPackages(modules);
  return [
    {
      name: 'production install, size',
      ours: getDirectorySize(modules) / 1e6,
      peer: 'the course alone',
      theirs: getDirectorySize(root) / 1e6,
      unit: 'MB',
    },
    {
      name: 'production install, packages',
      ours: packages,
      peer: 'allowed',
      theirs: maxPackages,
      unit: '',
      target: `<= ${maxPackages}`,
      met: packages <= maxPackages,
    },
  ];
}

function countPackages(modules: string): number {
  const lock = JSON.parse(readFileSync(join(modules, '.package-lock.json'), 'utf8'));
  return Object.keys(lock.packages).length;
}

function getDirectorySize(folder: string): number {
  return readdirSync(folder, { withFileTypes: true }).reduce((sum, entry) => {
    const path = join(folder, entry.name);
    if (entry.isDirectory()) return sum + getDirectorySize(path);
    return sum + (entry.isFile() ? statSync(path).size : 0);
  }, 0);
}
