import type { KeyValue } from 'course/kit';
import type { Snapshot } from '../../../kubernetes/etcd/saved/snapshot.ts';
import { readMessage } from '../protobuf/read-message.ts';
import { type Entry, readBoltFile } from './bolt-file.ts';
import { computeChecksum } from './take-snapshot.ts';

/** The contents of a file written by `etcdctl snapshot save`. */
export type SnapshotContents = Pick<Snapshot, 'revision' | 'leases' | 'kvs'>;

const checksumBytes = 32;
/** A revision key has 17 bytes, and an extra byte marks a tombstone. */
const tombstoneKeyBytes = 18;

/**
 * Parses a snapshot, or returns undefined if it's invalid or incomplete. Upstream: etcd 3.4,
 * clientv3/snapshot/v3_snapshot.go and mvcc/kvstore.go.
 */
export function readSnapshotFile(file: Buffer): SnapshotContents | undefined {
  const database = file.subarray(0, -checksumBytes);
  if (!computeChecksum(database).equals(file.subarray(-checksumBytes))) return undefined;
  try {
    return readDatabase(database);
  } catch (error) {
    if (error instanceof RangeError) return undefined;
    throw error;
  }
}

function readDatabase(database: Buffer): SnapshotContents {
  const buckets = readBoltFile(database);
  const entriesOf = (bucket: string) => buckets.find(({ name }) => name === bucket)?.entries ?? [];
  const history = entriesOf('key');
  const compacted = entriesOf('meta').find(([key]) => key.toString() === 'finishedCompactRev');
  const revisions = [history.at(-1)?.[0], compacted?.[1]].map((key) =>
    Number(key?.readBigInt64BE() ?? 1),
  );
  return {
    revision: Math.max(...revisions),
    leases: entriesOf('lease').map(([, value]) => readMessage('Lease', value)),
    kvs: findLatest(history),
  };
}

/** Returns the latest value of each key, sorted by key. */
function findLatest(history: readonly Entry[]): KeyValue[] {
  const latest = new Map<string, KeyValue>();
  for (const [revision, value] of history) {
    const kv = readMessage('KeyValue', value);
    if (revision.length === tombstoneKeyBytes) latest.delete(kv.key);
    else latest.set(kv.key, kv);
  }
  return [...latest.values()].sort((a, b) => (a.key < b.key ? -1 : 1));
}
