import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/**
 * Runs kubectl and returns its stdout and stderr. Each run gets an empty home directory, so nothing
 * is cached between runs.
 */
export async function runKubectl(
  binary: string,
  port: number,
  args: readonly string[],
  input = '',
): Promise<string> {
  const home = mkdtempSync(join(tmpdir(), 'kubectl-'));
  const env = { HOME: home, KUBECACHEDIR: home };
  try {
    return await new Promise((resolve) => {
      const allArgs = [`--server=http://127.0.0.1:${port}`, ...args];
      const child = execFile(binary, allArgs, { env }, (_, stdout, stderr) =>
        resolve(stdout + stderr),
      );
      child.stdin!.end(input);
    });
  } finally {
    rmSync(home, { recursive: true });
  }
}
