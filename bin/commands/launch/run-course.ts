import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { courseRoot } from '../../../grader/index.ts';

/** Returns the argv that runs a `course` subcommand. */
export function courseCommand(...args: string[]): [string, ...string[]] {
  return [process.execPath, join(courseRoot, 'dist', 'course.js'), ...args];
}

/**
 * Runs a command while the terminal UI is suspended, and returns its exit code. Ctrl+C stops the
 * command but not the UI.
 */
export async function runInTerminal([program, ...args]: [string, ...string[]]): Promise<
  number | null
> {
  const ignoreSignal = () => {};
  process.on('SIGINT', ignoreSignal);
  try {
    const [code] = await once(spawn(program, args, { stdio: 'inherit' }), 'exit');
    return code;
  } finally {
    process.off('SIGINT', ignoreSignal);
  }
}
