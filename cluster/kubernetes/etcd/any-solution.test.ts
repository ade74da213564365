import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { manualClock, type ReplicationHalf, type SavedLog } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { liveThroughCrashes, valuesOf } from './testing/live-through-crashes.ts';
import { newEtcd } from './testing/reference-etcd.ts';

const exercise = join(import.meta.dirname, '../../../grader/answer-keys/etcd/raft-log-replication');
const accepted = readdirSync(join(exercise, 'accepted')).map((file) => `accepted/${file}`);

interface Part {
  readonly Replication: new (
    id: number,
    voters: readonly number[],
    saved?: SavedLog,
  ) => ReplicationHalf;
}

/** The same part, and the length of the longest log that it has had. */
function measured({ Replication }: Part) {
  const seen = { longest: 0 };
  class MeasuredReplication extends Replication {
    override propose(data: string) {
      seen.longest = Math.max(seen.longest, this.lastIndex);
      return super.propose(data);
    }
  }
  return { part: { Replication: MeasuredReplication }, seen };
}

describe('a log that is cut', () => {
  it.each(['reference.ts', ...accepted])('can be any solution: %s', async (file) => {
    const { part, seen } = measured((await import(join(exercise, file))) as Part);
    const clock = manualClock();
    const etcd = newEtcd(clock, { 'etcd/raft-log-replication': part });
    const written = liveThroughCrashes(etcd, clock, 1);
    expect(valuesOf(etcd)).toEqual(written);
    expect(seen.longest).toBeLessThan(1500);
    expect(new Set(etcd.status.map(({ index }) => index)).size).toBe(1);
    etcd.stop(etcd.leader.id);
    expect(valuesOf(etcd)).toEqual(written);
  });
});
