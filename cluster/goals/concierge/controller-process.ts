import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import type { AddressInfo, Server } from 'node:net';
import { join } from 'node:path';
import { TiedProcess } from '../../real-apiserver/tied-process.ts';

/** One start of the learner's `run`. */
export type Controller = Pick<TiedProcess, 'pid' | 'ended' | 'stop'>;

/** Where the controller runs: directly on the learner's computer, or in a sandbox for a class. */
export interface ControllerHost {
  /** Lets controllers connect to the proxy, and resolves to its port on their 127.0.0.1. */
  expose(proxy: Server): Promise<number>;
  start(kubeconfig: string, onOutput: (text: string) => void): Controller;
}

let starts = 0;

/** `dir` is the learner's project, and `tempDir` a private directory for this run's files. */
export function createLocalHost(dir: string, tempDir: string): ControllerHost {
  return {
    async expose(proxy) {
      await once(proxy.listen(0, '127.0.0.1'), 'listening');
      return (proxy.address() as AddressInfo).port;
    },
    start: (kubeconfig, onOutput) => startController(dir, tempDir, kubeconfig, onOutput),
  };
}

/**
 * Starts the learner's `run`, without a sandbox. It keeps their environment, apart from whatever
 * could lead a client to another cluster.
 */
function startController(
  dir: string,
  tempDir: string,
  kubeconfig: string,
  onOutput: (text: string) => void,
): Controller {
  // A process that escaped from an earlier start must not find the new token.
  const path = join(tempDir, `kubeconfig-${++starts}`);
  writeFileSync(path, kubeconfig, { mode: 0o600 });
  const inherited = Object.entries(process.env).filter(([name]) => !name.startsWith('KUBERNETES_'));
  const env = {
    ...Object.fromEntries(inherited),
    KUBECONFIG: path,
    // kubectl would keep a cache for each port in the learner's home directory.
    KUBECACHEDIR: join(tempDir, 'cache'),
    NO_PROXY: '127.0.0.1',
    no_proxy: '127.0.0.1',
    // Otherwise Python's output would still be in its buffer when it's killed.
    PYTHONUNBUFFERED: '1',
  };
  return new TiedProcess('./run', [], onOutput, { cwd: dir, env });
}
