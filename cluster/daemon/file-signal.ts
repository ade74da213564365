import { existsSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ClusterFolder } from './cluster-folder.ts';

/**
 * A signal sent to the daemon by creating a file of this name in the cluster directory. It works
 * where sockets don't: from another container or host that shares the workspace. `knock` is a
 * liveness ping, and `stop` requests a shutdown.
 */
export type FileSignal = 'knock' | 'stop';

/** The daemon polls its directory once a second, and may be late when it's busy. */
const ackTimeoutMs = 4000;
const pollIntervalMs = 50;

/** Sends a signal to the daemon. Returns false if it isn't acknowledged in time. */
export async function sendFileSignal(
  { path }: ClusterFolder,
  signal: FileSignal,
): Promise<boolean> {
  const file = join(path, signal);
  writeFileSync(file, '', { mode: 0o600 });
  // Count polls rather than elapsed time, so that a pause in this process doesn't use up the
  // timeout.
  for (let waitedMs = 0; waitedMs < ackTimeoutMs; waitedMs += pollIntervalMs) {
    if (!existsSync(file)) return true;
    await new Promise((resolve) => setTimeout(resolve, pollIntervalMs));
  }
  rmSync(file, { force: true });
  return false;
}

/** Returns the pending signals. Throws if the directory is gone. */
export function readFileSignals({ path }: ClusterFolder): FileSignal[] {
  // List the whole directory, because network drives cache negative lookups for a long time.
  const names = readdirSync(path);
  return (['knock', 'stop'] as const).filter((signal) => names.includes(signal));
}

/** Acknowledges a signal by deleting its file. */
export function acknowledgeFileSignal({ path }: ClusterFolder, signal: FileSignal): void {
  rmSync(join(path, signal), { force: true });
}
