import { type ChildProcess, spawn } from 'node:child_process';
import type { Random } from '../../../exercises/kit/random.ts';
import { builtFile } from '../../../grader/bundle/built-file.ts';
import { listDescendants } from '../../../grader/sandbox/process-tree.ts';

/** How a command ended, and what it said. */
export interface Ended {
  readonly code: number | null;
  readonly out: string;
  readonly err: string;
}

/** Starts a command of the course in a clean environment. */
export function startCourse(...args: readonly string[]): ChildProcess {
  const { PATH, HOME } = process.env;
  return spawn(process.execPath, [builtFile('course.js'), ...args], {
    env: { PATH, HOME },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
}

export async function waitForEnd(child: ChildProcess): Promise<Ended> {
  const read = async (stream: NodeJS.ReadableStream | null) => {
    const chunks: Buffer[] = [];
    for await (const chunk of stream ?? []) chunks.push(Buffer.from(chunk));
    return Buffer.concat(chunks).toString('utf8');
  };
  const code = new Promise<number | null>((resolve) => child.once('exit', resolve));
  const [out, err] = await Promise.all([read(child.stdout), read(child.stderr)]);
  return { code: await code, out, err };
}

/** Kills the process, or one that it has started. False when that has ended by itself in the meantime. */
export function killOneOf({ pid }: ChildProcess, random: Random): boolean {
  const victims = [pid!, ...listDescendants(pid!)];
  try {
    return process.kill(victims[random.intn(victims.length)]!, 'SIGKILL');
  } catch {
    return false;
  }
}
