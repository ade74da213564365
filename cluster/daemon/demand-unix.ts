import { MachineFault } from '../../grader/index.ts';
import { installWslAdvice, isWindows } from '../../platform/index.ts';

/** Throws MachineFault on Windows, which has neither the sockets nor the signals that the daemon and the Pods need. */
export function demandUnix(): void {
  if (isWindows)
    throw new MachineFault(
      'On Windows, the cluster needs WSL. Lessons and exercises work without it.',
      installWslAdvice,
    );
}
