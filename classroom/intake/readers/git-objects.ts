import {
  closeSync,
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  openSync,
  readSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { ExecaError, execa } from 'execa';
import { encodePath } from '../file-name.ts';
import { intakeLimits } from '../intake-limits.ts';
import { IntakeInterrupted, IntakeProblem } from '../intake-problem.ts';
import { chooseHead, parseRefs, type Ref, readRefs, readShallow } from './refs.ts';

const timeoutMs = 60_000;

/** The hash algorithm that a repository uses for object ids. */
type ObjectFormat = 'sha1' | 'sha256';

/**
 * A temporary repository that exposes the objects of an untrusted one. Git never reads the
 * original's config, hooks or attributes, which can name programs to run.
 */
export class GitObjects {
  private readonly dir = mkdtempSync(join(tmpdir(), 'course-git-'));

  /** `shallow` lists the commits whose parents the repository doesn't have. */
  private constructor(
    readonly refs: readonly Ref[],
    readonly shallow: readonly string[] = [],
  ) {}

  /**
   * Opens a bare repository. Also returns the commit to grade, which is its HEAD. Throws
   * IntakeProblem.
   */
  static async fromRepository(path: string): Promise<[GitObjects, string]> {
    const refs = readRefs(path);
    const commit = chooseHead(refs);
    if (existsSync(encodePath(join(path, 'objects', 'info', 'alternates'))))
      throw new IntakeProblem(
        'its objects are stored in another repository (objects/info/alternates)',
      );
    const git = new GitObjects(refs, readShallow(path));
    await git.openRepository(commit.length === 64 ? 'sha256' : 'sha1', async () => {
      const info = join(git.dir, 'objects', 'info');
      mkdirSync(info, { recursive: true });
      writeFileSync(join(info, 'alternates'), encodePath(`${resolve(path, 'objects')}\n`));
      writeFileSync(join(git.dir, 'shallow'), git.shallow.map((id) => `${id}\n`).join(''));
    });
    return [git, commit];
  }

  /**
   * Unpacks a bundle. Also returns the commit to grade: HEAD, or else main or master, or else the
   * only branch. Throws IntakeProblem.
   */
  static async fromBundle(path: string): Promise<[GitObjects, string]> {
    const refs: Ref[] = [];
    const format = readBundleFormat(path);
    const git = new GitObjects(refs);
    let commit = '';
    await git.openRepository(format, async () => {
      // Copy the bundle first, because a command-line argument can't carry a name that isn't UTF-8.
      const bundle = join(git.dir, 'handed-in.bundle');
      copyFileSync(encodePath(path), bundle);
      refs.push(...parseRefs(await git.text('bundle', 'list-heads', bundle)));
      commit = chooseHead(refs);
      await git.text('bundle', 'unbundle', bundle);
    });
    return [git, commit];
  }

  /**
   * Runs git and returns its output as text. Throws IntakeProblem with git's message, or
   * IntakeInterrupted.
   */
  async text(...args: string[]): Promise<string> {
    return (await this.run(args)).toString('utf8').trimEnd();
  }

  /** Runs git with optional input, and returns its raw output. */
  async run(args: readonly string[], input?: string): Promise<Buffer> {
    try {
      const { stdout } = await execa('git', ['--no-pager', '--git-dir', this.dir, ...args], {
        env: cleanEnvironment(),
        extendEnv: false,
        cwd: this.dir,
        encoding: 'buffer',
        timeout: timeoutMs,
        maxBuffer: intakeLimits.unpackedBytes,
        stripFinalNewline: false,
        ...(input === undefined ? { stdin: 'ignore' as const } : { input }),
      });
      return Buffer.from(stdout);
    } catch (error) {
      const { stderr, shortMessage } = error as { stderr?: Uint8Array; shortMessage: string };
      const message = Buffer.from(stderr ?? '')
        .toString('utf8')
        .trim()
        .split('\n')[0];
      if (wasKilled(error)) throw new IntakeInterrupted(`git was killed by ${error.signal}`);
      if (message && helperKilledPattern.test(message))
        throw new IntakeInterrupted(`git reported: ${message}`);
      throw new IntakeProblem(`git can't read it (${message || shortMessage})`);
    }
  }

  close(): void {
    rmSync(this.dir, { recursive: true, force: true });
  }

  private async openRepository(format: ObjectFormat, populate: () => Promise<void>): Promise<void> {
    try {
      const formatFlag = `--object-format=${format}`;
      await this.run(['init', '--quiet', '--bare', '--template=', formatFlag, this.dir]);
      await populate();
    } catch (error) {
      this.close();
      throw error;
    }
  }
}

/** Matches git's message when one of its subprocesses, such as index-pack, is killed. */
const helperKilledPattern = / died of signal \d+/;

/** Returns whether git was killed from outside, rather than by our timeout or output limit. */
function wasKilled(error: unknown): error is ExecaError {
  return (
    error instanceof ExecaError &&
    error.signal !== undefined &&
    !(error.timedOut || error.isMaxBuffer)
  );
}

function cleanEnvironment(): Record<string, string> {
  return {
    PATH: process.env.PATH ?? '',
    HOME: '/nonexistent',
    GIT_CONFIG_NOSYSTEM: '1',
    GIT_CONFIG_GLOBAL: '/dev/null',
    GIT_TERMINAL_PROMPT: '0',
    LC_ALL: 'C',
  };
}

/**
 * Reads a bundle's object format. SHA-256 is declared on its second line (see gitformat-bundle).
 */
function readBundleFormat(path: string): ObjectFormat {
  const start = Buffer.alloc(100);
  const fd = openSync(encodePath(path), 'r');
  try {
    readSync(fd, start);
  } finally {
    closeSync(fd);
  }
  return start.includes('@object-format=sha256') ? 'sha256' : 'sha1';
}
