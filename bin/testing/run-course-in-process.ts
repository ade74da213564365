// esbuild keeps the directory in which it was loaded, so a command must not be the first to load it.
import 'esbuild';
import { vi } from 'vitest';
import { createCleanEnvironment } from '../../test/support/clean-environment.ts';
import { setMessages } from '../../text/messages.ts';
import { run } from '../run.ts';
import type { CourseRun } from './course-process.ts';

/**
 * Runs a `course` command in this process, because starting a new one takes longer than most
 * commands do.
 */
export async function runCourseInProcess(
  cwd: string,
  args: readonly string[],
  env: Record<string, string> = {},
): Promise<CourseRun> {
  const originalCwd = process.cwd();
  const originalEnv = process.env;
  const out = captureOutput(process.stdout);
  const err = captureOutput(process.stderr);
  process.chdir(cwd);
  process.env = createCleanEnvironment(env);
  try {
    return { code: await run(args), out: out.end(), err: err.end() };
  } finally {
    setMessages(undefined);
    process.env = originalEnv;
    process.chdir(originalCwd);
  }
}

/** Captures what is written to a stream until `end` is called. */
function captureOutput(stream: NodeJS.WriteStream) {
  const chunks: string[] = [];
  const spy = vi.spyOn(stream, 'write').mockImplementation((text, ...rest) => {
    chunks.push(String(text));
    const done = rest.at(-1);
    if (typeof done === 'function') done();
    return true;
  });
  return {
    end(): string {
      spy.mockRestore();
      return chunks.join('');
    },
  };
}
