import { once } from 'node:events';
import type { Writable } from 'node:stream';
import type { RequestContext } from '../request-context.ts';
import { computeChecksum, takeSnapshot } from '../snapshot/take-snapshot.ts';

const chunkBytes = 32_768;

/**
 * Streams the database file, followed by its SHA-256. Upstream: etcd 3.4,
 * etcdserver/api/v3rpc/maintenance.go.
 */
export async function sendSnapshot(stream: Writable, etcd: RequestContext): Promise<void> {
  const file = await takeSnapshot(etcd);
  for (let offset = 0; offset < file.length; offset += chunkBytes) {
    const blob = file.subarray(offset, offset + chunkBytes);
    const remainingBytes = file.length - offset - blob.length;
    if (!stream.write({ header: etcd.header, remainingBytes, blob })) await once(stream, 'drain');
  }
  stream.write({ header: etcd.header, blob: computeChecksum(file) });
}
