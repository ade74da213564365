import { MachineFault } from '../../grader/index.ts';
import type { ClusterFolder } from './cluster-folder.ts';
import { findHolder } from './find-holder.ts';
import { type RunningRecord, readRecord } from './running-record.ts';

/** A cluster runs, but no command reaches it from here. */
export class ClusterOutOfReach extends MachineFault {}

/** The cluster that runs; undefined when none does. Throws ClusterOutOfReach. */
export async function findRunning(folder: ClusterFolder): Promise<RunningRecord | undefined> {
  const holder = await findHolder(folder);
  const record = holder && readRecord(folder);
  if (!record || holder.hears) return record;
  throw new ClusterOutOfReach(
    holder.outOfReach,
    'Stop it with `npx course cluster down`, then run `npx course cluster up` to start it here with all its objects.',
  );
}
