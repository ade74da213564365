import { randomUUID } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { TiedProcess } from '../../real-apiserver/tied-process.ts';
import { killByToken, tokenVariable } from '../../runtime/shim/send-signal.ts';

export interface ControllerOptions {
  /** The learner's project. */
  readonly dir: string;
  /** A private directory for this run's files. */
  readonly tempDir: string;
  readonly kubeconfig: string;
  onOutput(text: string): void;
}

let starts = 0;

/**
 * Starts the learner's `run`, without a sandbox. It keeps their environment, apart from whatever
 * could lead a client to another cluster.
 */
export function startController(options: ControllerOptions): TiedProcess {
  const { dir, tempDir, kubeconfig, onOutput } = options;
  // A process that escaped from an earlier start must not find the new token.
  const path = join(tempDir, `kubeconfig-${++starts}`);
  writeFileSync(path, kubeconfig, { mode: 0o600 });
  const inherited = Object.entries(process.env).filter(([name]) => !name.startsWith('KUBERNETES_'));
  const token = randomUUID();
  const env = {
    ...Object.fromEntries(inherited),
    [tokenVariable]: token,
    KUBECONFIG: path,
    // kubectl would keep a cache for each port in the learner's home directory.
    KUBECACHEDIR: join(tempDir, 'cache'),
    NO_PROXY: '127.0.0.1',
    no_proxy: '127.0.0.1',
    // Otherwise Python's output would still be in its buffer when it's killed.
    PYTHONUNBUFFERED: '1',
  };
  const controller = new TiedProcess('./run', [], onOutput, { cwd: dir, env });
  // A daemon has left both the process group and the tree, but it still has the token.
  void controller.ended.then(() => killByToken(token));
  return controller;
}
