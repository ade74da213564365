import { execFile } from 'node:child_process';
import {
  chmodSync,
  chownSync,
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';
import { builtFile, writeBuilt } from '../../bundle/built-file.ts';
import { courseRoot } from '../../course-root.ts';
import { compiledSuitePath, compileSuite } from '../../engine/suite/suite-code.ts';
import { notebook } from '../../engine/testing/exercises.ts';
import { findOnPath } from '../../sandbox/host.ts';
import type { ResultRecord } from '../../verdict/record.ts';
import type { Threat } from './threat.ts';

/** The kind of sandbox and the user that a grading runs with. */
export interface IsolationLevel {
  readonly sandbox: ResultRecord['sandbox'];
  /** The uid to grade as, or null for the current user. */
  readonly user: number | null;
}

/** One grading's record, and the grader's memory use after it. */
export interface GradedThreat {
  readonly name: string;
  readonly record: ResultRecord;
  readonly rss: number;
}

const timeLimitMs = 300;

/**
 * A temporary installation of the course for testing the sandbox against threats, which are hostile
 * submissions. It has no sources, and the `notebook` fixture is its only exercise. Any user can
 * read it.
 */
export class ShippedCourse {
  readonly root = mkdtempSync(join(tmpdir(), 'shipped-course-'));
  private readonly bin = join(this.root, 'bin');
  readonly tempDir = join(this.root, 'tmp');

  /** Creates the installation. */
  async install(level: IsolationLevel): Promise<void> {
    chmodSync(this.root, 0o755);
    for (const name of ['bin', 'tmp', 'workspaces', 'lessons']) mkdirSync(join(this.root, name));
    cpSync(join(courseRoot, 'package.json'), join(this.root, 'package.json'));
    cpSync(builtFile(), join(this.root, 'dist'), { recursive: true });
    cpSync(notebook.dir, join(this.root, 'exercises', notebook.id), { recursive: true });
    symlinkSync(join(courseRoot, 'node_modules'), join(this.root, 'node_modules'));
    await this.compile();
    for (const program of [
      'setpriv',
      'prlimit',
      ...(level.sandbox === 'bubblewrap' ? ['bwrap'] : []),
    ]) {
      if (findOnPath(program)) symlinkSync(findOnPath(program)!, join(this.bin, program));
    }
    if (level.user !== null) {
      for (const name of ['tmp', 'workspaces'])
        chownSync(join(this.root, name), level.user, level.user);
    }
  }

  /**
   * Grades the threats in a child process that runs as the level's user. Returns the results by
   * threat name.
   */
  async grade(
    level: IsolationLevel,
    threats: readonly Threat[],
  ): Promise<Map<string, GradedThreat>> {
    const job = join(this.root, 'job.json');
    writeFileSync(job, JSON.stringify(threats));
    const sandboxPolicy = level.sandbox === 'process' ? 'none' : 'auto';
    const runner = [
      process.execPath,
      join(this.root, 'runner.mjs'),
      job,
      sandboxPolicy,
      `${timeLimitMs}`,
    ];
    const { user } = level;
    const switchUser =
      user === null ? [] : ['setpriv', `--reuid=${user}`, `--regid=${user}`, '--clear-groups'];
    const lines = await this.run([...switchUser, ...runner]);
    const graded = lines
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line) as GradedThreat);
    return new Map(graded.map((each) => [each.name, each]));
  }

  /**
   * Lists the processes started from this installation that are still running. They're recognized
   * by their PATH.
   */
  listLeftoverProcesses(): string[] {
    return readdirSync('/proc').filter((pid) => {
      if (!/^\d+$/.test(pid)) return false;
      try {
        return readFileSync(`/proc/${pid}/environ`, 'latin1').includes(this.bin);
      } catch {
        return false;
      }
    });
  }

  /** Reads the files that graded code might target, so that a test can detect changes. */
  snapshotFiles(): Record<string, string> {
    const entries = readdirSync(join(this.root, 'dist'), { recursive: true, withFileTypes: true });
    const paths = entries
      .filter((entry) => entry.isFile())
      .map((entry) => join(entry.parentPath, entry.name));
    const rootFiles = ['results.json', 'package.json'].map((name) => join(this.root, name));
    return Object.fromEntries(
      [...paths, ...rootFiles.filter(existsSync)].map((path) => [
        path,
        readFileSync(path, 'base64'),
      ]),
    );
  }

  remove(): void {
    rmSync(this.root, { recursive: true, force: true });
  }

  private async compile(): Promise<void> {
    const suite = await compileSuite(join(notebook.answerKey, 'suite.test.ts'), notebook.id);
    writeBuilt(compiledSuitePath(notebook.id), suite, this.root);
    await build({
      entryPoints: [fileURLToPath(new URL('./threat-runner.ts', import.meta.url))],
      outfile: join(this.root, 'runner.mjs'),
      bundle: true,
      platform: 'node',
      format: 'esm',
      target: 'node26',
      external: ['esbuild'],
      alias: { 'course/kit': join(courseRoot, 'libraries/kit/index.ts') },
      logLevel: 'silent',
    });
  }

  private run([command, ...args]: string[]): Promise<string> {
    const env = { PATH: this.bin, TMPDIR: this.tempDir, MARKER: 'in the environment' };
    const options = { cwd: this.root, env, maxBuffer: 256 * 1024 * 1024, timeout: 300_000 };
    const path = findOnPath(command!) ?? command!;
    return new Promise((resolve, reject) => {
      execFile(path, args, options, (error, stdout, stderr) => {
        if (error) reject(new Error(`the grader process failed: ${error.message}\n${stderr}`));
        else resolve(stdout);
      });
    });
  }
}
