import type { ApiStatus } from 'course/kit';
import { internalError } from '../send-answer.ts';

const kind = { apiVersion: 'v1', kind: 'Status', metadata: {} };

/** How a command ended, in the form from which kubectl takes its own exit code. Upstream: the kubelet's remotecommand/exec.go. */
export function exitStatus(exitCode: number): ApiStatus {
  if (exitCode === 0) return { ...kind, status: 'Success' };
  return {
    ...kind,
    status: 'Failure',
    reason: 'NonZeroExitCode',
    message: `command terminated with non-zero exit code: exit status ${exitCode}`,
    details: { causes: [{ reason: 'ExitCode', message: String(exitCode) }] },
  };
}

/** Why a command did not even start. */
export function startFailure(error: unknown): ApiStatus {
  const why = error instanceof Error ? error.message : String(error);
  return internalError(`error executing command in container: ${why}`).status;
}
