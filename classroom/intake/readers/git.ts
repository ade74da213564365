import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa, type Result } from 'execa';
import { createTempFolder, removeTempFolder } from '../../../platform/index.ts';
import { escapeControlChars } from '../../../text/index.ts';
import { intakeLimits } from '../intake-limits.ts';
import { IntakeInterrupted, IntakeProblem } from '../intake-problem.ts';

const timeoutMs = 60_000;
const maxMessageLength = 200;

/**
 * Runs git in a temporary repository of ours, which is given the data of an untrusted one. Git never
 * uses the original's config, hooks or attributes, which can name programs to run and remotes to
 * fetch from.
 */
export class Git {
  readonly dir: string = createTempFolder('course-git-');
  /** All commands share one limit on output, so that a crafted history can't multiply it. */
  #bytesLeft: number = intakeLimits.unpackedBytes;

  /** Sets up the repository for data in the given formats. Git rejects those it doesn't know. */
  init(objectFormat: string, refStorage = 'files'): void {
    const config = [
      '[core]',
      'repositoryFormatVersion = 1',
      'bare = true',
      // These caches are among the student's objects, and can contradict them.
      'commitGraph = false',
      'multiPackIndex = false',
      '[extensions]',
      `objectFormat = ${objectFormat}`,
      refStorage === 'files' ? '' : `refStorage = ${refStorage}`,
    ];
    writeFileSync(join(this.dir, 'config'), config.join('\n'));
    for (const name of ['refs', 'objects/info'])
      mkdirSync(join(this.dir, name), { recursive: true });
  }

  /** Runs git and returns its output as text. */
  async text(args: readonly string[], input?: string): Promise<string> {
    return (await this.run(args, input)).toString('utf8').trimEnd();
  }

  /** Runs git and returns its raw output. Throws IntakeProblem or IntakeInterrupted. */
  async run(args: readonly string[], input?: string): Promise<Buffer> {
    const result = await execa('git', ['--no-pager', '--git-dir=.', ...args], {
      env: cleanEnvironment(),
      extendEnv: false,
      cwd: this.dir,
      encoding: 'buffer',
      timeout: timeoutMs,
      maxBuffer: Math.max(this.#bytesLeft, 1),
      stripFinalNewline: false,
      reject: false,
      ...(input === undefined ? { stdin: 'ignore' as const } : { input }),
    });
    this.#bytesLeft -= result.stdout?.length ?? 0;
    if (result.failed) throw toProblem(result);
    return Buffer.from(result.stdout);
  }

  close(): void {
    removeTempFolder(this.dir);
  }
}

function toProblem(result: Result<{ encoding: 'buffer'; reject: false }>): IntakeProblem {
  const { code, signal, stderr, timedOut, isMaxBuffer, shortMessage } = result;
  if (code === 'ENOENT') return new IntakeProblem("git isn't installed. Install it");
  if (timedOut || isMaxBuffer) return new IntakeProblem("it's too large for git to search");
  if (signal) return new IntakeInterrupted(`git was killed by ${signal}`);
  const output = Buffer.from(stderr ?? '').toString('utf8');
  const message = escapeControlChars(output.trim().split('\n')[0]!, maxMessageLength);
  // One of git's subprocesses, such as index-pack, was killed.
  if (/ died of signal \d+/.test(message)) return new IntakeInterrupted(`git reported: ${message}`);
  if (/unknown repository extension/.test(message))
    return new IntakeProblem('its reftable format needs git 2.45 or later. Upgrade git');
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
