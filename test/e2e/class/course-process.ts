import { type ChildProcess, spawn } from 'node:child_process';
import { builtFile } from '../../../grader/bundle/built-file.ts';
import { listDescendants } from '../../../grader/sandbox/process-tree.ts';
import type { Random } from '../../../libraries/kit/random.ts';
import { createCleanEnvironment } from '../../support/clean-environment.ts';

/** A finished command's exit code and output. */
export interface ExitResult {
  readonly code: number | null;
  readonly out: string;
  readonly err: string;
}

/** Spawns a course command in a clean environment. */
export function startCourse(...args: readonly string[]): ChildProcess {
  return spawn(process.execPath, [builtFile('course.js'), ...args], {
    env: createCleanEnvironment(),
    stdio: ['ignore', 'pipe', 'pipe'],
  });
}

export async function waitForExit(child: ChildProcess): Promise<ExitResult> {
  const read = async (stream: NodeJS.ReadableStream | null) => {
    const chunks: Buffer[] = [];
    for await (const chunk of stream ?? []) chunks.push(Buffer.from(chunk));
    return Buffer.concat(chunks).toString('utf8');
  };
  const code = new Promise<number | null>((resolve) => child.once('exit', resolve));
  const [out, err] = await Promise.all([read(child.stdout), read(child.stderr)]);
  return { code: await code, out, err };
}

/**
 * Kills the process or one of its descendants, chosen at random. Returns false if that process has
 * already exited.
 */
export function killRandomProcess({ pid }: ChildProcess, random: Random): boolean {
  const victims = [pid!, ...listDescendants(pid!)];
  try {
    return process.kill(victims[random.intn(victims.length)]!, 'SIGKILL');
  } catch {
    return false;
  }
}
