import { MachineFault } from '../../grader/index.ts';
import { isWindows } from '../../platform/index.ts';
import { findIsolation } from '../runtime/isolation/find-isolation.ts';

/**
 * Throws MachineFault on Windows, which lacks the sockets and signals that the daemon and Pods
 * need.
 */
export function requireUnix(): void {
  if (isWindows)
    throw new MachineFault(
      'On Windows, the cluster needs WSL. Lessons and exercises work without it.',
      findIsolation().advice!,
    );
}
