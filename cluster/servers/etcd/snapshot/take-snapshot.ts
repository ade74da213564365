import { createHash } from 'node:crypto';
import { fromKey, type KeyValue } from 'course/kit';
import { writeMessage } from '../protobuf/write-message.ts';
import type { RequestContext } from '../request-context.ts';
import { type Entry, writeBoltFile } from './bolt-file.ts';

/**
 * Exports etcd as a database file that a real etcd can start from. It has the current state and no
 * history, as if just compacted.
 * Upstream: etcd 3.4, mvcc/kvstore.go and lease/lessor.go.
 */
export async function takeSnapshot(etcd: RequestContext): Promise<Buffer> {
  const { kvs } = await etcd.execute({
    call: 'range',
    key: fromKey,
    options: { rangeEnd: fromKey },
  });
  const { revision = 0 } = etcd.header;
  const ids = await etcd.execute({ call: 'leases' });
  const leases = await Promise.all(ids.map((lease) => etcd.execute({ call: 'timeToLive', lease })));
  const compacted = revisionKey(revision, 0);
  return writeBoltFile([
    { name: 'key', entries: writeKeys(kvs) },
    {
      name: 'lease',
      entries: leases.map(({ id, grantedTtl: ttl }) => [
        encodeInt64(id),
        writeMessage('Lease', { id, ttl }),
      ]),
    },
    {
      name: 'meta',
      entries: [
        [Buffer.from('finishedCompactRev'), compacted],
        [Buffer.from('scheduledCompactRev'), compacted],
      ],
    },
  ]);
}

/** Computes the SHA-256 that follows the database in a saved snapshot. */
export function computeChecksum(database: Buffer): Buffer {
  return createHash('sha256').update(database).digest();
}

/**
 * Indexes the keys by their mod revision. A sub-revision distinguishes the writes of one
 * transaction.
 */
function writeKeys(kvs: readonly KeyValue[]): Entry[] {
  const sorted = [...kvs].sort((a, b) => a.modRevision - b.modRevision);
  let sub = 0;
  return sorted.map((kv, i) => {
    sub = sorted[i - 1]?.modRevision === kv.modRevision ? sub + 1 : 0;
    return [revisionKey(kv.modRevision, sub), writeMessage('KeyValue', kv)];
  });
}

function revisionKey(main: number, sub: number): Buffer {
  return Buffer.concat([encodeInt64(main), Buffer.from('_'), encodeInt64(sub)]);
}

function encodeInt64(value: number): Buffer {
  const bytes = Buffer.alloc(8);
  bytes.writeBigInt64BE(BigInt(value));
  return bytes;
}
