import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { promisify } from 'node:util';
import { listDescendants } from '../../../grader/sandbox/process-tree.ts';

const isRoot = process.getuid?.() === 0;
/** The sbin directories aren't on every user's PATH. */
export const env = { ...process.env, PATH: `${process.env.PATH}:/usr/sbin:/sbin` };

/** The `unshare` flags that give a process its own namespaces. */
export const unshareFlags = [
  ...(isRoot ? [] : ['--user', '--map-root-user']),
  '--net',
  '--mount',
  '--pid',
  '--mount-proc',
  '--fork',
  '--kill-child',
];
/** `ip netns` stores its names under /run, so a private /run hides them from the host. */
export const mountPrivateRun = 'mount -t tmpfs tmpfs /run';

/**
 * An isolated environment for creating network namespaces, invisible to the host. However this
 * process exits, the kernel kills everything inside and removes the namespaces.
 */
export class NetnsSandbox {
  readonly #holder: ChildProcess;
  readonly #nsenterFlags: readonly string[];

  private constructor(holder: ChildProcess, initPid: number) {
    this.#holder = holder;
    const user = isRoot ? [] : ['--user', '--preserve-credentials'];
    this.#nsenterFlags = ['--target', String(initPid), ...user, '--net', '--mount', '--pid', '--'];
  }

  static async open(): Promise<NetnsSandbox> {
    // The init process blocks reading stdin. It exits when our end of the pipe closes, which kills
    // every other process inside.
    const script = `${mountPrivateRun} && echo open && exec cat`;
    const holder = await spawnUntilReady('unshare', [...unshareFlags, 'sh', '-c', script], 'pipe');
    return new NetnsSandbox(holder, listDescendants(holder.pid!)[0]!);
  }

  /** Runs a command inside and returns its stdout. */
  async run(command: readonly string[], input = ''): Promise<string> {
    const running = promisify(execFile)('nsenter', [...this.#nsenterFlags, ...command], { env });
    running.child.stdin?.end(input);
    return (await running).stdout;
  }

  /** Starts a long-running process inside and waits for its first output. */
  async start(command: readonly string[]): Promise<void> {
    await spawnUntilReady('nsenter', [...this.#nsenterFlags, ...command], 'ignore');
  }

  async close(): Promise<void> {
    const exited = once(this.#holder, 'exit');
    this.#holder.stdin?.end();
    await exited;
  }
}

/** Spawns a process and waits for its first output, which signals that it's ready. */
async function spawnUntilReady(
  file: string,
  args: readonly string[],
  stdin: 'pipe' | 'ignore',
): Promise<ChildProcess> {
  const child = spawn(file, args, { env, stdio: [stdin, 'pipe', 'inherit'] });
  const exited = once(child, 'exit').then(([code]) => {
    throw new Error(`${file} ${args.join(' ')} ended with ${code}`);
  });
  await Promise.race([once(child.stdout!, 'data'), exited]);
  return child;
}
