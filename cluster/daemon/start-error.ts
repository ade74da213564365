import { MachineFault } from '../../grader/index.ts';

/** A startup error, serialized so that the daemon can send it to the command that launched it. */
export interface SerializedStartError {
  readonly problem: string;
  /** The suggested fix, if there is one. */
  readonly fix?: string;
  /** The system error code. `path` is the file that it applies to. */
  readonly code?: string;
  readonly path?: string;
}

/** Thrown when the cluster fails to start. If the cause was a system error, `code` is set. */
export class ClusterNotStarted extends Error {
  override readonly name = 'ClusterNotStarted';
}

export function serializeStartError(error: Error): SerializedStartError {
  if (error instanceof MachineFault) return { problem: error.what, fix: error.fix };
  const { message, code, path } = error as NodeJS.ErrnoException;
  return { problem: message, ...(code && { code }), ...(path && { path }) };
}

/** Rebuilds the error in the parent process. */
export function deserializeStartError({
  problem,
  fix,
  ...systemFields
}: SerializedStartError): Error {
  return fix === undefined
    ? Object.assign(new ClusterNotStarted(problem), systemFields)
    : new MachineFault(problem, fix);
}
