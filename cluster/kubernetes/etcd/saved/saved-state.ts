import type { KeyValue } from 'course/kit';
import type { Write } from '../state-machine.ts';
import { readLog } from './commit-log.ts';
import { readSnapshot } from './snapshot.ts';

/** What an etcd has left behind, as lines of text. Both are empty for an etcd that never ran. */
export interface SavedLines {
  readonly snapshot: readonly string[];
  /** All that `takeLog` has given since then, and maybe before. */
  readonly log: readonly string[];
}

/** The state of all members at one moment. */
export interface Snapshot {
  /** Raft's term. */
  readonly term: number;
  /** How many entries of Raft's log had been carried out. */
  readonly index: number;
  readonly revision: number;
  readonly leases: readonly { readonly id: number; readonly ttl: number }[];
  readonly kvs: readonly KeyValue[];
}

/** An entry of Raft's log that a majority has committed and etcd has not refused. */
export interface CommittedWrite {
  readonly index: number;
  readonly term: number;
  readonly write: Write;
}

/** A state to go on from: a snapshot, and what was written after it. `term` and `index` are those of the last write. */
export interface SavedState extends Snapshot {
  readonly writes: readonly Write[];
}

/** Reads what an etcd has left behind. Throws DamagedState. */
export function readSaved({ snapshot, log }: SavedLines): SavedState {
  const state = readSnapshot(snapshot);
  const newer = readLog(log).filter(({ index }) => index > state.index);
  const { term, index } = newer.at(-1) ?? state;
  return { ...state, term, index, writes: newer.map(({ write }) => write) };
}
