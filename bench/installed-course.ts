import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { findOnPath } from '../grader/sandbox/host.ts';
import { parseNpmPackOutput } from '../test/support/parse-npm-pack-output.ts';
import { reportWaitingFor } from './report-waiting-for.ts';

const npmFlags = ['--ignore-scripts', '--no-audit', '--no-fund', '--prefer-offline'];

/** The course as installed on a learner's machine: in node_modules, next to its dependencies. */
export interface InstalledCourse {
  readonly modules: string;
  /** The package's root directory. */
  readonly root: string;
  readonly program: string;
}

/**
 * Packs the course and installs the tarball into `folder` without running install scripts. Reuses
 * an existing installation.
 */
export function installCourse(folder: string): InstalledCourse {
  const course = locateCourse(join(folder, 'node_modules'));
  if (existsSync(course.program)) return course;
  mkdirSync(folder, { recursive: true });
  const [tarball] = parseNpmPackOutput(
    npm(['pack', '--json', ...npmFlags, '--pack-destination', folder]),
  );
  writeFileSync(join(folder, 'package.json'), '{ "private": true }');
  npm(['install', '--omit=dev', ...npmFlags, `./${tarball.filename}`], folder);
  return course;
}

/**
 * Copies the installation to a place where it can't resolve TypeScript. Otherwise it would
 * type-check during each grading, which plain vitest doesn't do.
 */
export function copyWithoutTypeScript(installed: InstalledCourse, folder: string): InstalledCourse {
  if (findOnPath('tsc'))
    console.error(
      '*** tsc is on the PATH, so the course checks types but plain vitest does not ***',
    );
  const copy = locateCourse(join(folder, 'course', 'node_modules'));
  cpSync(installed.root, copy.root, { recursive: true });
  symlinkSync(join(installed.modules, 'esbuild'), join(copy.modules, 'esbuild'));
  return copy;
}

function locateCourse(modules: string): InstalledCourse {
  const root = join(modules, 'my-cluster-course');
  return { modules, root, program: join(root, 'dist', 'course.js') };
}

function npm(args: readonly string[], cwd = '.'): string {
  reportWaitingFor(`npm ${args[0]}`);
  return execFileSync('npm', args, { cwd, encoding: 'utf8', stdio: ['ignore', 'pipe', 'pipe'] });
}
