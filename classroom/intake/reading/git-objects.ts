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

const timeout = 60_000;

/** How a repository names its objects. */
type ObjectFormat = 'sha1' | 'sha256';

/**
 * A repository of our own that sees the objects of somebody else's. Their configuration, hooks and attributes, which can
 * name programs to run, are never read by git.
 */
export class GitObjects {
  private readonly dir = mkdtempSync(join(tmpdir(), 'course-git-'));

  /** `refs` are those of the repository, and `shallow` lists the commits whose parents it lacks. */
  private constructor(
    readonly refs: readonly Ref[],
    readonly shallow: readonly string[] = [],
  ) {}

  /** Opens a bare repository and gives the commit that counts, which is that of its HEAD. Throws IntakeProblem. */
  static async ofRepository(path: string): Promise<[GitObjects, string]> {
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

  /** Unpacks a bundle and gives the commit of its HEAD, else of main or master, else of its only branch. Throws IntakeProblem. */
  static async ofBundle(path: string): Promise<[GitObjects, string]> {
    const refs: Ref[] = [];
    const format = formatOfBundle(path);
    const git = new GitObjects(refs);
    let commit = '';
    await git.openRepository(format, async () => {
      // An argument of a program cannot hold a name that is not UTF-8.
      const bundle = join(git.dir, 'handed-in.bundle');
      copyFileSync(encodePath(path), bundle);
      refs.push(...parseRefs(await git.text('bundle', 'list-heads', bundle)));
      commit = chooseHead(refs);
      await git.text('bundle', 'unbundle', bundle);
    });
    return [git, commit];
  }

  /** Runs git here and gives what it printed. Throws IntakeProblem with what git says, and IntakeInterrupted. */
  async text(...args: string[]): Promise<string> {
    return (await this.run(args)).toString('utf8').trimEnd();
  }

  /** Runs git here with input and gives the bytes that it printed. */
  async run(args: readonly string[], input?: string): Promise<Buffer> {
    try {
      const { stdout } = await execa('git', ['--no-pager', '--git-dir', this.dir, ...args], {
        env: cleanEnvironment(),
        extendEnv: false,
        cwd: this.dir,
        encoding: 'buffer',
        timeout,
        maxBuffer: intakeLimits.unpackedBytes,
        stripFinalNewline: false,
        ...(input === undefined ? { stdin: 'ignore' as const } : { input }),
      });
      return Buffer.from(stdout);
    } catch (error) {
      const { stderr, shortMessage } = error as { stderr?: Uint8Array; shortMessage: string };
      const said = Buffer.from(stderr ?? '')
        .toString('utf8')
        .trim()
        .split('\n')[0];
      if (wasKilled(error)) throw new IntakeInterrupted(`git was killed by ${error.signal}`);
      if (said && helperKilled.test(said)) throw new IntakeInterrupted(`git reported: ${said}`);
      throw new IntakeProblem(`git can't read it (${said || shortMessage})`);
    }
  }

  close(): void {
    rmSync(this.dir, { recursive: true, force: true });
  }

  private async openRepository(format: ObjectFormat, fill: () => Promise<void>): Promise<void> {
    try {
      const form = `--object-format=${format}`;
      await this.run(['init', '--quiet', '--bare', '--template=', form, this.dir]);
      await fill();
    } catch (error) {
      this.close();
      throw error;
    }
  }
}

/** What git says when a program that it started, such as index-pack, was killed. */
const helperKilled = / died of signal \d+/;

/** By somebody else: time and output have limits of ours. */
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

/** A bundle says on its second line when its objects have longer names (gitformat-bundle). */
function formatOfBundle(path: string): ObjectFormat {
  const start = Buffer.alloc(100);
  const fd = openSync(encodePath(path), 'r');
  try {
    readSync(fd, start);
  } finally {
    closeSync(fd);
  }
  return start.includes('@object-format=sha256') ? 'sha256' : 'sha1';
}
