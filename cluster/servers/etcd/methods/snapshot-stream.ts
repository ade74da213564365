import { once } from 'node:events';
import type { Writable } from 'node:stream';
import type { Question } from '../question.ts';
import { checksumOf, takeSnapshot } from '../snapshot/take-snapshot.ts';

const pieceSize = 32_768;

/** Sends the database file, and then its SHA-256. Upstream: etcd 3.4, etcdserver/api/v3rpc/maintenance.go. */
export async function sendSnapshot(stream: Writable, etcd: Question): Promise<void> {
  const file = await takeSnapshot(etcd);
  for (let at = 0; at < file.length; at += pieceSize) {
    const blob = file.subarray(at, at + pieceSize);
    const remainingBytes = file.length - at - blob.length;
    if (!stream.write({ header: etcd.header, remainingBytes, blob })) await once(stream, 'drain');
  }
  stream.write({ header: etcd.header, blob: checksumOf(file) });
}
