import { MachineFault } from '../../grader/index.ts';
import type { ClusterFolder } from './cluster-folder.ts';
import { findLockHolder } from './find-lock-holder.ts';
import { type RunningRecord, readRunningRecord } from './running-record.ts';

/** Thrown when a cluster is running but commands can't reach it from here. */
export class ClusterOutOfReach extends MachineFault {}

/**
 * Returns the record of the running cluster, or undefined if none is running. Throws
 * ClusterOutOfReach.
 */
export async function findRunningRecord(folder: ClusterFolder): Promise<RunningRecord | undefined> {
  const holder = await findLockHolder(folder);
  const record = holder && readRunningRecord(folder);
  if (!record || holder.isReachable) return record;
  throw new ClusterOutOfReach(
    holder.unreachableReason,
    'Stop it with `npx course cluster down`, then run `npx course cluster up` to start it here with all its objects.',
  );
}
