import type { KeyValue } from 'course/kit';
import type { Snapshot } from '../../../kubernetes/etcd/saved/snapshot.ts';
import { readMessage } from '../protobuf/read-message.ts';
import { type Entry, readBoltFile } from './bolt-file.ts';
import { checksumOf } from './take-snapshot.ts';

/** What a file of `etcdctl snapshot save` holds. */
export type SnapshotContents = Pick<Snapshot, 'revision' | 'leases' | 'kvs'>;

const checksumSize = 32;
/** A revision has 17 bytes. One more marks a deletion. */
const deletionSize = 18;

/** Undefined if the file is no whole snapshot. Upstream: etcd 3.4, clientv3/snapshot/v3_snapshot.go and mvcc/kvstore.go. */
export function readSnapshotFile(file: Buffer): SnapshotContents | undefined {
  const database = file.subarray(0, -checksumSize);
  if (!checksumOf(database).equals(file.subarray(-checksumSize))) return undefined;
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

/** In the order of their keys. */
function findLatest(history: readonly Entry[]): KeyValue[] {
  const latest = new Map<string, KeyValue>();
  for (const [revision, value] of history) {
    const kv = readMessage('KeyValue', value);
    if (revision.length === deletionSize) latest.delete(kv.key);
    else latest.set(kv.key, kv);
  }
  return [...latest.values()].sort((a, b) => (a.key < b.key ? -1 : 1));
}
