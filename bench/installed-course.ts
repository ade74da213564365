import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { findOnPath } from '../grader/sandbox/host.ts';
import { readPacked } from '../test/support/packed.ts';
import { nowWaitFor } from './waiting.ts';

const quiet = ['--ignore-scripts', '--no-audit', '--no-fund', '--prefer-offline'];

/** The course as a learner has it: in a node_modules, with its dependencies beside it. */
export interface InstalledCourse {
  readonly modules: string;
  /** The package's own folder. */
  readonly root: string;
  readonly program: string;
}

/** Packs the course and installs the tarball in a folder, without install scripts, unless it is there already. */
export function installCourse(folder: string): InstalledCourse {
  const course = courseIn(join(folder, 'node_modules'));
  if (existsSync(course.program)) return course;
  mkdirSync(folder, { recursive: true });
  const [tarball] = readPacked(npm(['pack', '--json', ...quiet, '--pack-destination', folder]));
  writeFileSync(join(folder, 'package.json'), '{ "private": true }');
  npm(['install', '--omit=dev', ...quiet, `./${tarball.filename}`], folder);
  return course;
}

/** A copy that finds no TypeScript. It would check types beside each grading otherwise, which plain vitest does not do. */
export function copyWithoutTypes(installed: InstalledCourse, folder: string): InstalledCourse {
  if (findOnPath('tsc'))
    console.error(
      '*** tsc is on the PATH: the course also checks types, and plain vitest does not ***',
    );
  const copy = courseIn(join(folder, 'course', 'node_modules'));
  cpSync(installed.root, copy.root, { recursive: true });
  for (const name of ['esbuild', 'libsql'])
    symlinkSync(join(installed.modules, name), join(copy.modules, name));
  return copy;
}

function courseIn(modules: string): InstalledCourse {
  const root = join(modules, 'my-cluster-course');
  return { modules, root, program: join(root, 'dist', 'course.js') };
}

function npm(args: readonly string[], cwd = '.'): string {
  nowWaitFor(`npm ${args[0]}`);
  return execFileSync('npm', args, { cwd, encoding: 'utf8', stdio: ['ignore', 'pipe', 'pipe'] });
}
