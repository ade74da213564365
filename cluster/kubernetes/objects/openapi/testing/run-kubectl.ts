import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** What kubectl prints, errors too. It finds nothing on its disk that an earlier run has learnt. */
export async function runKubectl(
  program: string,
  port: number,
  args: readonly string[],
  input = '',
): Promise<string> {
  const home = mkdtempSync(join(tmpdir(), 'kubectl-'));
  const env = { HOME: home, KUBECACHEDIR: home };
  try {
    return await new Promise((resolve) => {
      const all = [`--server=http://127.0.0.1:${port}`, ...args];
      const child = execFile(program, all, { env }, (_, out, errors) => resolve(out + errors));
      child.stdin!.end(input);
    });
  } finally {
    rmSync(home, { recursive: true });
  }
}
