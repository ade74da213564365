import { mkdirSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { PassThrough } from 'node:stream';
import { text } from 'node:stream/consumers';
import { StringDecoder } from 'node:string_decoder';
import { execa, type Result } from 'execa';
import { MachineFault } from '../../../../grader/index.ts';
import { createTempFolder, removeTempFolder } from '../../../../platform/index.ts';
import { escapeControlChars } from '../../../../text/index.ts';
import { intakeLimits } from '../intake-limits.ts';
import { IntakeInterrupted, IntakeProblem } from '../intake-problem.ts';

const timeoutMs = 60_000;
/** `cat-file` keeps running while we work on its output. */
const batchTimeoutMs = 10 * timeoutMs;
const maxMessageLength = 200;
/** How git reports a failure of this machine. Other lines can quote the student. */
const machineFailure =
  /^fatal: .*(?:No space left on device|Out of diskspace|quota exceeded|Input\/output error|Too many open files|File too large|temporarily unavailable)$|^error: (?:cannot (?:fork|create)|\S+ died of signal 2[45]).*/m;

export const oldGitMessage = 'reading it needs git 2.17 or later. Upgrade git';
export const tooLargeMessage = "it's too large for git to search";

/** A `git cat-file` that waits for object ids. */
interface Batch {
  readonly input: PassThrough;
  readonly output: AsyncGenerator<Buffer>;
}

/**
 * Runs git in a temporary repository of ours, which is given the data of an untrusted one. Git never
 * uses the original's config, hooks or attributes, which can name programs to run and remotes to
 * fetch from.
 */
export class Git {
  readonly dir: string = createTempFolder('course-git-');
  /** All runs of a command share one limit on output, so that a crafted history can't multiply it. */
  readonly #bytesRead = new Map<string | undefined, number>();
  readonly #batches = new Map<string, Batch>();

  /** Sets up the repository for data in the given formats. Git rejects those it doesn't know. */
  init(objectFormat: string, refStorage = 'files'): void {
    const config = [
      '[core]',
      'repositoryFormatVersion = 1',
      'bare = true',
      // These caches are among the student's objects, and can contradict them.
      'commitGraph = false',
      'multiPackIndex = false',
      // By default, git keeps whole packs and large files in memory.
      'packedGitWindowSize = 4m',
      'packedGitLimit = 32m',
      'deltaBaseCacheLimit = 32m',
      'bigFileThreshold = 4m',
      '[extensions]',
      // An older git rejects these keys even if they have their default values.
      objectFormat === 'sha1' ? '' : `objectFormat = ${objectFormat}`,
      refStorage === 'files' ? '' : `refStorage = ${refStorage}`,
    ];
    writeFileSync(join(this.dir, 'config'), config.join('\n'));
    for (const name of ['refs', 'objects/info'])
      mkdirSync(join(this.dir, name), { recursive: true });
  }

  /** Runs git and returns its output as text. Throws IntakeProblem. */
  async text(args: readonly string[], input?: string): Promise<string> {
    return (await text(this.#run(args, input))).trimEnd();
  }

  /** Runs git and yields its output a few lines at a time. Throws IntakeProblem. */
  async *lines(args: readonly string[], input?: string): AsyncGenerator<string[]> {
    const decoder = new StringDecoder();
    let rest = '';
    for await (const chunk of this.#run(args, input)) {
      const lines = decoder.write(chunk).split(args.includes('-z') ? '\0' : '\n');
      lines[0] = rest + lines[0];
      rest = lines.pop()!;
      yield lines;
    }
  }

  /**
   * Sends ids to a running `git cat-file`, and passes its output to `receive` until that returns
   * true. Throws IntakeProblem.
   */
  async request(
    flag: string,
    ids: readonly string[],
    receive: (chunk: Buffer) => boolean,
  ): Promise<void> {
    const input = this.#batches.get(flag)?.input ?? new PassThrough();
    const output = this.#batches.get(flag)?.output ?? this.#run(['cat-file', flag], input);
    // If a damaged object stops git, the next request starts it again.
    this.#batches.delete(flag);
    input.write(`${ids.join('\n')}\n`);
    for (let isDone = false; !isDone;) isDone = receive((await output.next()).value);
    this.#batches.set(flag, { input, output });
  }

  async close(): Promise<void> {
    for (const { output } of this.#batches.values()) await output.return(undefined);
    removeTempFolder(this.dir);
  }

  async *#run(args: readonly string[], input?: string | PassThrough): AsyncGenerator<Buffer> {
    const child = execa('git', ['--no-pager', '--git-dir=.', ...args], {
      env: cleanEnvironment(),
      extendEnv: false,
      cwd: this.dir,
      encoding: 'buffer',
      timeout: input instanceof PassThrough ? batchTimeoutMs : timeoutMs,
      buffer: { stdout: false },
      reject: false,
      ...(input === undefined ? { stdin: 'ignore' as const } : { input }),
    });
    try {
      for await (const chunk of child.pid ? child.stdout : []) {
        const bytes = (this.#bytesRead.get(args[0]) ?? 0) + chunk.length;
        this.#bytesRead.set(args[0], bytes);
        if (bytes > intakeLimits.unpackedBytes) throw new IntakeProblem(tooLargeMessage);
        yield chunk;
      }
      const result = await child;
      if (result.failed) throw toProblem(result);
    } finally {
      if (child.pid) child.kill();
      await child;
    }
  }
}

function toProblem(
  result: Omit<Result<{ encoding: 'buffer'; reject: false }>, 'stdout' | 'stdio'>,
): Error {
  const { code, signal, stderr, timedOut, isMaxBuffer, shortMessage } = result;
  // A missing program is reported as EACCES if the PATH has a forbidden folder.
  if (code === 'ENOENT' || code === 'EACCES')
    return new IntakeProblem("git isn't installed. Install it");
  if (timedOut || isMaxBuffer) return new IntakeProblem(tooLargeMessage);
  const output = Buffer.from(stderr ?? '').toString('utf8');
  const message = escapeControlChars(output.trim().split('\n')[0]!, maxMessageLength);
  const isMachine = (code && code !== 'EPIPE') || signal === 'SIGXFSZ' || signal === 'SIGXCPU';
  const failure = isMachine ? (code ?? signal) : machineFailure.exec(output)?.[0];
  if (failure)
    return new MachineFault(
      `git failed on this machine (${escapeControlChars(failure, maxMessageLength)}).`,
      `Check the free space in ${tmpdir()} and your limits (ulimit -a), then run the same command again.`,
    );
  if (signal) return new IntakeInterrupted(`git was killed by ${signal}`);
  // One of git's subprocesses, such as index-pack, was killed, or memory ran out.
  if (/ died of signal \d+|Out of memory|Cannot allocate/.test(message))
    return new IntakeInterrupted(`git reported: ${message}`);
  if (/unknown repository extension/.test(message))
    return new IntakeProblem(
      /objectformat\s*$/.test(output)
        ? 'its SHA-256 format needs git 2.29 or later. Upgrade git'
        : 'its reftable format needs git 2.45 or later. Upgrade git',
    );
  if (message.startsWith('usage: ')) return new IntakeProblem(oldGitMessage);
  return new IntakeProblem(`git can't read it (${message || shortMessage})`);
}

function cleanEnvironment(): Record<string, string> {
  return {
    PATH: process.env.PATH ?? '',
    HOME: '/nonexistent',
    GIT_CONFIG_NOSYSTEM: '1',
    GIT_CONFIG_GLOBAL: '/dev/null',
    GIT_NO_REPLACE_OBJECTS: '1',
    GIT_TERMINAL_PROMPT: '0',
    LC_ALL: 'C',
  };
}
