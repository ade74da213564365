import { fromKey, type ManualClock, manualClock, type Random, seededRandom } from 'course/kit';
import { beforeEach, describe, expect, it } from 'vitest';
import type { EtcdCluster } from '../etcd-cluster.ts';
import { Disk } from '../testing/disk.ts';
import { newEtcd } from '../testing/reference-etcd.ts';

let clock: ManualClock;
let disk: Disk;
beforeEach(() => {
  clock = manualClock();
  disk = new Disk();
});

/** All that clients can see, but for the history. */
function lookAt(etcd: EtcdCluster) {
  const { revision, kvs } = etcd.range(fromKey, { rangeEnd: fromKey });
  const leases = [...etcd.leases()].sort().map((id) => {
    const { grantedTtl, keys } = etcd.timeToLive(id);
    return { id, grantedTtl, keys: [...keys].sort() };
  });
  return { revision, kvs, leases };
}

/** The same for each etcd that gets the same dice. */
function writeSomething(etcd: EtcdCluster, { intn }: Pick<Random, 'intn'>): void {
  const key = `key-${intn(8)}`;
  const { revision } = etcd.range(key);
  const lease = etcd.leases().length ? Math.min(...etcd.leases()) : 0;
  const deeds = [
    () => etcd.put(key, String(revision), { lease }),
    () => etcd.deleteRange(key, { rangeEnd: fromKey }),
    () => etcd.grant(revision * 10 + intn(10), 60),
    () => lease && intn(4) === 0 && etcd.revoke(lease),
    () =>
      etcd.txn({
        compare: [{ key, target: 'version', result: '>', than: 1 }],
        success: [{ op: 'put', key, value: 'often' }],
        failure: [
          { op: 'range', key, revision },
          { op: 'put', key, value: 'seldom' },
        ],
      }),
  ];
  try {
    deeds[intn(deeds.length)]!();
  } catch (error) {
    expect(String(error)).toContain('lease already exists');
  }
}

describe('an etcd that starts again with what it has left behind', () => {
  it.each([1, 2, 3])('has all that it ever answered, whenever it stopped (seed %i)', (seed) => {
    const steady = newEtcd(clock);
    let etcd = disk.start(clock);
    const chance = seededRandom(seed);
    const [same, again] = [seededRandom(seed), seededRandom(seed)];
    for (let i = 0; i < 200; i++) {
      writeSomething(steady, same);
      writeSomething(etcd, again);
      disk.keepLog(etcd);
      if (chance.intn(30) === 0) disk.keepSnapshot(etcd, chance.intn(2) === 0);
      if (chance.intn(30) === 0) etcd.stop(1 + chance.intn(3));
      if (chance.intn(15) === 0) etcd.restart();
      if (etcd.status.length > 1 && chance.intn(20) > 0) continue;
      etcd = disk.start(clock);
      expect(lookAt(etcd)).toEqual(lookAt(steady));
    }
  });

  it('goes on with its revisions, its term and the index of its log', () => {
    const old = disk.start(clock);
    old.stop(old.leader.id);
    const { revision } = old.put('a', 'x');
    disk.keepSnapshot(old);
    const { term, index } = old.status[0]!;
    const etcd = disk.start(clock);
    expect(etcd.range('a').kvs[0]?.modRevision).toBe(revision);
    expect(etcd.put('a', 'y').revision).toBe(revision + 1);
    expect(etcd.leader.term).toBeGreaterThan(term);
    expect(etcd.status.every((member) => member.index > index)).toBe(true);
  });

  it('tells a watcher from before the snapshot that it has to list again', () => {
    const old = disk.start(clock);
    for (const value of ['1', '2', '3']) old.put('a', value);
    disk.keepSnapshot(old);
    old.put('a', '4');
    disk.keepLog(old);
    const etcd = disk.start(clock);
    const drain = (startRevision: number) => etcd.drain(etcd.watch('a', { startRevision }));
    expect(drain(3)).toMatchObject([{ canceled: true, compactRevision: 4 }]);
    expect(drain(5)).toMatchObject([{ events: [{ kv: { value: '4', version: 4 } }] }]);
  });

  it('gives each lease its full time again', () => {
    const old = disk.start(clock);
    old.grant(7, 60);
    old.put('a', 'x', { lease: 7 });
    clock.advance(50_000);
    disk.keepSnapshot(old);
    const etcd = disk.start(clock);
    expect(etcd.timeToLive(7)).toEqual({ id: 7, ttl: 61, grantedTtl: 60, keys: ['a'] });
    clock.advance(62_000);
    etcd.expireLeases();
    expect(etcd.range('a').count).toBe(0);
  });

  it('keeps no log that nobody takes', () => {
    const etcd = newEtcd(clock);
    etcd.put('a', 'x');
    expect(etcd.takeLog()).toEqual([]);
  });
});

describe('damage', () => {
  beforeEach(() => {
    const etcd = disk.start(clock);
    etcd.put('a', '1');
    disk.keepLog(etcd);
    disk.keepSnapshot(etcd);
    for (const value of ['2', '3', '4']) etcd.put('a', value);
    disk.keepLog(etcd);
  });
  const start = () => disk.start(clock).range('a').kvs[0]?.value;

  it('in the last line of the log is what a crash leaves: that write was never answered', () => {
    expect(start()).toBe('4');
    disk.log[2] = disk.log[2]!.slice(0, 30);
    expect(start()).toBe('3');
    disk.log[2] = '';
    expect(start()).toBe('3');
  });

  it('elsewhere is an error that names the line', () => {
    const [first, second, third] = disk.log as [string, string, string];
    disk.log = [first, second.slice(0, 9), third];
    expect(start).toThrow(`line 2 of etcd's log is damaged: "{\\"index\\"`);
    disk.log = [first, third, second];
    expect(start).toThrow("line 3 of etcd's log is entry 4, but it follows entry 5");
    disk.log = [];
    disk.snapshot = disk.snapshot.slice(0, 1);
    expect(start).toThrow("etcd's snapshot has 1 lines instead of 2");
    disk.snapshot = ['{}x'];
    expect(start).toThrow("line 1 of etcd's snapshot is damaged");
  });
});
