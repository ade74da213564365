import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { unlessMissing } from '../../learner/index.ts';
import { write } from '../../learner/testing/temporary-course.ts';
import type { CourseRun } from './course-process.ts';
import { runCourseInProcess } from './run-course-in-process.ts';

/** A home directory with a workspace that's a clone of `remote`. */
export class Computer {
  readonly dir: string;
  readonly dataDir: string;

  constructor(
    readonly home: string,
    readonly remote: string,
  ) {
    this.dir = join(home, 'my-cluster');
    this.dataDir = join(home, 'data');
    write(join(home, '.gitconfig'), '[user]\nname = Learner\nemail = learner@example.com\n');
  }

  course(...args: string[]): Promise<CourseRun> {
    return runCourseInProcess(this.home, args, { XDG_DATA_HOME: this.dataDir });
  }

  /** Runs git in the workspace. Throws, with its output, if it fails. */
  git(...args: string[]): string {
    const env = { PATH: process.env.PATH, HOME: this.home, GIT_CONFIG_NOSYSTEM: '1' };
    return execFileSync('git', args, { cwd: this.dir, env, encoding: 'utf8', stdio: 'pipe' });
  }

  /** Commits the changes to these paths, or to everything. */
  commit(...paths: string[]): void {
    this.git('add', '-A', '--', ...paths);
    this.git('commit', '--allow-empty', '-m', 'Work');
  }

  /** Replaces the workspace with a fresh clone. */
  clone(): void {
    this.remove('.');
    mkdirSync(this.dir);
    this.git('clone', this.remote, '.');
  }

  /** Copies the workspace, with its repository, to a directory in `home`. */
  backUp(name = 'backup'): void {
    rmSync(join(this.home, name), { recursive: true, force: true });
    cpSync(this.dir, join(this.home, name), { recursive: true, verbatimSymlinks: true });
  }

  /** Copies a workspace over this one, as unpacking an archive would. */
  unpack(dir = join(this.home, 'backup')): void {
    cpSync(dir, this.dir, { recursive: true, filter: (path) => !path.endsWith('node_modules') });
  }

  read(file: string): string | null {
    return unlessMissing(() => readFileSync(join(this.dir, file), 'utf8'), null);
  }

  write(file: string, text: string): void {
    write(join(this.dir, file), text);
  }

  remove(file: string): void {
    rmSync(join(this.dir, file), { recursive: true, force: true });
  }
}

/** Creates a workspace on one computer under `root`, pushes it, and clones it on another. */
export async function createTwoComputers(root: string): Promise<[Computer, Computer]> {
  const remote = join(root, 'remote.git');
  const laptop = new Computer(join(root, 'laptop'), remote);
  const desktop = new Computer(join(root, 'desktop'), remote);
  await laptop.course('init');
  laptop.git('init', '--bare', '-b', 'main', remote);
  laptop.git('init', '-b', 'main');
  laptop.commit();
  laptop.git('remote', 'add', 'origin', remote);
  laptop.git('push', '-u', 'origin', 'main');
  desktop.clone();
  return [laptop, desktop];
}
