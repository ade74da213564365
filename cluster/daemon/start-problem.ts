import { MachineFault } from '../../grader/index.ts';

/** Why a cluster did not start, as its program tells the command that has started it. */
export interface StartProblem {
  readonly problem: string;
  /** What to do, where that is known. */
  readonly fix?: string;
  /** What the system has refused, and for which file. */
  readonly code?: string;
  readonly path?: string;
}

/** It did not start. The message says why, and `code` what the system has refused. */
export class ClusterNotStarted extends Error {
  override readonly name = 'ClusterNotStarted';
}

export function tellProblem(error: Error): StartProblem {
  if (error instanceof MachineFault) return { problem: error.what, fix: error.fix };
  const { message, code, path } = error as NodeJS.ErrnoException;
  return { problem: message, ...(code && { code }), ...(path && { path }) };
}

/** The error again, on the other side. */
export function problemError({ problem, fix, ...system }: StartProblem): Error {
  return fix === undefined
    ? Object.assign(new ClusterNotStarted(problem), system)
    : new MachineFault(problem, fix);
}
