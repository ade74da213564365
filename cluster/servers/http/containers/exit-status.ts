import type { ApiStatus } from 'course/kit';
import { internalError } from '../../../kubernetes/objects/server-errors.ts';

const statusMeta = { apiVersion: 'v1', kind: 'Status', metadata: {} };

/**
 * Builds the Status that kubectl derives its own exit code from. Upstream: the kubelet's
 * remotecommand/exec.go.
 */
export function exitStatus(exitCode: number): ApiStatus {
  if (exitCode === 0) return { ...statusMeta, status: 'Success' };
  return {
    ...statusMeta,
    status: 'Failure',
    reason: 'NonZeroExitCode',
    message: `command terminated with non-zero exit code: exit status ${exitCode}`,
    details: { causes: [{ reason: 'ExitCode', message: String(exitCode) }] },
  };
}

/** Builds the Status for a command that failed to start. */
export function startFailure(error: unknown): ApiStatus {
  const reason = error instanceof Error ? error.message : String(error);
  return internalError(`error executing command in container: ${reason}`).status;
}
