import { execFileSync } from 'node:child_process';
import { getSandboxReport, isRoot, suggestIsolation } from '../../../grader/hosting.ts';
import { wrapInBubblewrap } from './pod-command.ts';

/** Whether this host can give each Pod its own network and file system. */
export interface Isolation {
  readonly isAvailable: boolean;
  /** An explanation for the user. */
  readonly description: string;
  /** How to enable isolation. Null if it already works. */
  readonly advice: string | null;
}

let cached: Isolation | undefined;

/**
 * Checks whether bubblewrap can run a Pod and its containers here. The check takes about 20 ms and
 * is cached.
 */
export function findIsolation(): Isolation {
  cached ??= probeIsolation();
  return cached;
}

function probeIsolation(): Isolation {
  const isLinux = process.platform === 'linux';
  const container = ['bwrap', '--unshare-user', '--unshare-pid', '--dev-bind', '/', '/'];
  if (isLinux && canStart(wrapInBubblewrap('probe', [...container, '--proc', '/proc', 'true']))) {
    const description = 'bubblewrap gives each Pod its own network and files.';
    return { isAvailable: true, description, advice: null };
  }
  if (!isLinux) return notIsolated('bubblewrap needs Linux');
  return getSandboxReport().strength === 'bubblewrap'
    ? notIsolated("bubblewrap can't be nested on this computer")
    : notIsolated("bubblewrap doesn't work here");
}

function notIsolated(reason: string): Isolation {
  const processKind = isRoot() ? 'root processes' : 'ordinary processes';
  const description = `Pods aren't isolated, because ${reason}. They run as ${processKind} that share this computer's network and files.`;
  return { isAvailable: false, description, advice: suggestIsolation() };
}

function canStart([program, ...args]: readonly string[]): boolean {
  try {
    const env = { PATH: process.env.PATH };
    execFileSync(program!, args, { stdio: 'ignore', env, timeout: 5000 });
    return true;
  } catch {
    return false;
  }
}
