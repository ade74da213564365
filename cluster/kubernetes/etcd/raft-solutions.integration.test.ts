import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { manualClock } from 'course/kit';
import { describe, expect, it } from 'vitest';
import type { EtcdParts } from './parts.ts';
import { createReferenceEtcd } from './testing/reference-etcd.ts';
import { readAllValues, writeWithCrashes } from './testing/write-with-crashes.ts';

const answerKeyDir = join(
  import.meta.dirname,
  '../../../grader/answer-keys/etcd/raft-log-replication',
);
const accepted = readdirSync(join(answerKeyDir, 'accepted')).map((file) => `accepted/${file}`);

type ReplicationPart = EtcdParts['etcd/raft-log-replication'];

/** Wraps a replication module to record the maximum length that its log reaches. */
function measureLogLength({ Replication }: ReplicationPart) {
  const stats = { maxLength: 0 };
  class MeasuredReplication extends Replication {
    override propose(data: string) {
      stats.maxLength = Math.max(stats.maxLength, this.lastIndex);
      return super.propose(data);
    }
  }
  return { part: { Replication: MeasuredReplication }, stats };
}

describe('Raft log truncation', () => {
  it.each(['reference.ts', ...accepted])('works with the solution %s', async (file) => {
    const { part, stats } = measureLogLength(
      (await import(join(answerKeyDir, file))) as ReplicationPart,
    );
    const clock = manualClock();
    const etcd = createReferenceEtcd(clock, { 'etcd/raft-log-replication': part });
    const written = writeWithCrashes(etcd, clock, 1);
    expect(readAllValues(etcd)).toEqual(written);
    expect(stats.maxLength).toBeLessThan(1500);
    expect(new Set(etcd.status.map(({ index }) => index)).size).toBe(1);
    etcd.stop(etcd.leader.id);
    expect(readAllValues(etcd)).toEqual(written);
  });
});
