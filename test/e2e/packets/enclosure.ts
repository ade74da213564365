import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { promisify } from 'node:util';
import { listDescendants } from '../../../grader/sandbox/process-tree.ts';

const isRoot = process.getuid?.() === 0;
/** Not everybody finds what only administrators are supposed to need. */
export const env = { ...process.env, PATH: `${process.env.PATH}:/usr/sbin:/sbin` };

/** How a program gets namespaces of its own. */
export const unshare = [
  ...(isRoot ? [] : ['--user', '--map-root-user']),
  '--net',
  '--mount',
  '--pid',
  '--mount-proc',
  '--fork',
  '--kill-child',
];
/** `ip netns` keeps its names below /run: with this, nobody else sees them. */
export const ownNames = 'mount -t tmpfs tmpfs /run';

/**
 * A place for network namespaces. Nothing of it is seen outside, and when this process ends, however it ends, the
 * kernel ends all that runs in it and removes the namespaces.
 */
export class Enclosure {
  readonly #keeper: ChildProcess;
  readonly #door: readonly string[];

  private constructor(keeper: ChildProcess, first: number) {
    this.#keeper = keeper;
    const user = isRoot ? [] : ['--user', '--preserve-credentials'];
    this.#door = ['--target', String(first), ...user, '--net', '--mount', '--pid', '--'];
  }

  static async open(): Promise<Enclosure> {
    // The first process in there reads what never comes: it ends when our end of the pipe does, and all others with it.
    const script = `${ownNames} && echo open && exec cat`;
    const keeper = await startProgram('unshare', [...unshare, 'sh', '-c', script], 'pipe');
    return new Enclosure(keeper, listDescendants(keeper.pid!)[0]!);
  }

  /** What a command prints that is run in there. */
  async run(command: readonly string[], input = ''): Promise<string> {
    const running = promisify(execFile)('nsenter', [...this.#door, ...command], { env });
    running.child.stdin?.end(input);
    return (await running).stdout;
  }

  /** Starts a program that goes on until the end, and waits for the first thing that it prints. */
  async start(command: readonly string[]): Promise<void> {
    await startProgram('nsenter', [...this.#door, ...command], 'ignore');
  }

  async close(): Promise<void> {
    const ended = once(this.#keeper, 'exit');
    this.#keeper.stdin?.end();
    await ended;
  }
}

/** Starts a program and waits until it has printed something: then it works. */
async function startProgram(
  file: string,
  args: readonly string[],
  stdin: 'pipe' | 'ignore',
): Promise<ChildProcess> {
  const program = spawn(file, args, { env, stdio: [stdin, 'pipe', 'inherit'] });
  const ended = once(program, 'exit').then(([code]) => {
    throw new Error(`${file} ${args.join(' ')} ended with ${code}`);
  });
  await Promise.race([once(program.stdout!, 'data'), ended]);
  return program;
}
