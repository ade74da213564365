import { execFileSync } from 'node:child_process';
import { getNamespaceAdvice, getSandboxReport, isRoot } from '../../../grader/hosting.ts';
import { behindWalls } from './pod-command.ts';

/** Whether Pods have networks and files of their own here. */
export interface Isolation {
  readonly found: boolean;
  /** What that means. */
  readonly says: string;
  /** What to do for walls; null if they are there, or cannot be had. */
  readonly advice: string | null;
}

let known: Isolation | undefined;

/** Tries once whether bubblewrap can hold a Pod and its containers here (about 20 ms). */
export function findIsolation(): Isolation {
  known ??= tryIsolation();
  return known;
}

function tryIsolation(): Isolation {
  const isLinux = process.platform === 'linux';
  if (isLinux && canStart(behindWalls('probe', ['bwrap', '--dev-bind', '/', '/', 'true']))) {
    const says = 'bubblewrap gives each Pod its own network and files.';
    return { found: true, says, advice: null };
  }
  if (!isLinux) return withoutWalls('bubblewrap needs Linux', null);
  const { strength, advice } = getSandboxReport();
  return strength === 'bubblewrap'
    ? withoutWalls("bubblewrap can't be nested on this computer", getNamespaceAdvice())
    : withoutWalls("bubblewrap doesn't work here", advice);
}

function withoutWalls(why: string, advice: string | null): Isolation {
  const whose = isRoot() ? 'root processes' : 'ordinary processes';
  const says = `Pods aren't isolated, because ${why}. They run as ${whose} that share this computer's network and files.`;
  return { found: false, says, advice };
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
