import type { Write } from '../write.ts';
import { parseLog } from './commit-log.ts';
import { parseSnapshot, type Snapshot } from './snapshot.ts';

/** etcd's saved state, as lines of text. Both arrays are empty for a new etcd. */
export interface SavedLines {
  readonly snapshot: readonly string[];
  /** Everything that `takeLog` has returned since the snapshot, and possibly earlier lines too. */
  readonly log: readonly string[];
}

/**
 * The state to resume from: a snapshot plus the writes after it. `term` and `index` refer to the
 * last write.
 */
export interface SavedState extends Snapshot {
  readonly writes: readonly Write[];
}

/** Parses a saved snapshot and log. Throws DamagedState. */
export function parseSavedState({ snapshot, log }: SavedLines): SavedState {
  const state = parseSnapshot(snapshot);
  const newer = parseLog(log).filter(({ index }) => index > state.index);
  const { term, index } = newer.at(-1) ?? state;
  return { ...state, term, index, writes: newer.map(({ write }) => write) };
}
