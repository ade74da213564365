import { createHash } from 'node:crypto';
import { fromKey, type KeyValue } from 'course/kit';
import { writeMessage } from '../protobuf/write-message.ts';
import type { RequestContext } from '../request-context.ts';
import { type Entry, writeBoltFile } from './bolt-file.ts';

/**
 * etcd as a database file, with which a real etcd can go on. It has what there is now and no history, as after a compaction.
 * Upstream: etcd 3.4, mvcc/kvstore.go, and lease/lessor.go.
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
        number(id),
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

/** The SHA-256 that follows the database in a saved snapshot. */
export function checksumOf(database: Buffer): Buffer {
  return createHash('sha256').update(database).digest();
}

/** By the revision of their last change. Those of one transaction are told apart by a second number. */
function writeKeys(kvs: readonly KeyValue[]): Entry[] {
  const sorted = [...kvs].sort((a, b) => a.modRevision - b.modRevision);
  let sub = 0;
  return sorted.map((kv, i) => {
    sub = sorted[i - 1]?.modRevision === kv.modRevision ? sub + 1 : 0;
    return [revisionKey(kv.modRevision, sub), writeMessage('KeyValue', kv)];
  });
}

function revisionKey(main: number, sub: number): Buffer {
  return Buffer.concat([number(main), Buffer.from('_'), number(sub)]);
}

function number(value: number): Buffer {
  const bytes = Buffer.alloc(8);
  bytes.writeBigInt64BE(BigInt(value));
  return bytes;
}
