import type { KeyValue } from 'course/kit';
import { DamagedState, parseJsonLine } from './damaged-state.ts';

/** etcd's state at one point in time. The field names are part of the saved format. */
export interface Snapshot {
  /** The Raft term. */
  readonly term: number;
  /** The number of Raft log entries applied. */
  readonly index: number;
  readonly revision: number;
  readonly leases: readonly { readonly id: number; readonly ttl: number }[];
  readonly kvs: readonly KeyValue[];
}

/** The first line. It counts the lines that follow, so that a truncated file is detected. */
type Header = Omit<Snapshot, 'leases' | 'kvs'> & { readonly leases: number; readonly kvs: number };

/** Serializes a snapshot as a header line, then one line per lease and one per key. */
export function serializeSnapshot({ leases, kvs, ...rest }: Snapshot): string[] {
  const header: Header = { ...rest, leases: leases.length, kvs: kvs.length };
  return [header, ...leases, ...kvs].map((line) => JSON.stringify(line));
}

/** Parses a snapshot. No lines at all means a new, empty etcd. Throws DamagedState. */
export function parseSnapshot([first, ...rest]: readonly string[]): Snapshot {
  if (first === undefined) return { term: 0, index: 0, revision: 1, leases: [], kvs: [] };
  const { leases, kvs, ...header } = parseJsonLine<Header>(first, 'snapshot', 1);
  if (rest.length !== leases + kvs)
    throw new DamagedState(
      `etcd's snapshot has ${rest.length + 1} lines instead of ${leases + kvs + 1}`,
    );
  const lines = rest.map((line, i) => parseJsonLine<unknown>(line, 'snapshot', i + 2));
  return {
    ...header,
    leases: lines.slice(0, leases) as Snapshot['leases'],
    kvs: lines.slice(leases) as KeyValue[],
  };
}
