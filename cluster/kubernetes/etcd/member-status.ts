import { fromKey, type KeyValue, type MultiVersionStore } from 'course/kit';
import type { Member } from './member.ts';

/** What `etcdctl endpoint status` shows of a member. */
export interface MemberStatus {
  readonly id: number;
  /** The member that leads, as far as this one knows; 0 for none. */
  readonly leader: number;
  readonly term: number;
  /** How many entries of Raft's log it has carried out. */
  readonly index: number;
  readonly revision: number;
  readonly compactRevision: number;
  /** About how many bytes its database needs: the characters of all keys and values, old versions included. */
  readonly dbSize: number;
}

/** Asks a member how it is. */
export function statusOf({ id, leader, term, state }: Member): MemberStatus {
  const { applied: index, store } = state;
  const { revision, compactRevision } = store;
  return { id, leader, term, index, revision, compactRevision, dbSize: sizeOf(store) };
}

/** The changes hold all versions since the last compaction. Keys that have not changed since are added. */
function sizeOf(store: MultiVersionStore): number {
  const { compactRevision } = store;
  const present = store.range(fromKey, { rangeEnd: fromKey }).kvs;
  const old = present.filter(({ modRevision }) => modRevision <= compactRevision);
  const changed = store.changes(compactRevision + 1).map(({ kv }) => kv);
  return [...old, ...changed].reduce((sum, kv) => sum + lengthOf(kv), 0);
}

function lengthOf({ key, value }: KeyValue): number {
  return key.length + value.length;
}
