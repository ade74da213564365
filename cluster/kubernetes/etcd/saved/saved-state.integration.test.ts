import { fromKey, type ManualClock, manualClock, type Random, seededRandom } from 'course/kit';
import { beforeEach, describe, expect, it } from 'vitest';
import type { EtcdCluster } from '../etcd-cluster.ts';
import { FakeDisk } from '../testing/fake-disk.ts';
import { createReferenceEtcd } from '../testing/reference-etcd.ts';

let clock: ManualClock;
let disk: FakeDisk;
beforeEach(() => {
  clock = manualClock();
  disk = new FakeDisk();
});

/** Returns everything that clients can see, except for the history. */
function getVisibleState(etcd: EtcdCluster) {
  const { revision, kvs } = etcd.range(fromKey, { rangeEnd: fromKey });
  const leases = [...etcd.leases()].sort().map((id) => {
    const { grantedTtl, keys } = etcd.timeToLive(id);
    return { id, grantedTtl, keys: [...keys].sort() };
  });
  return { revision, kvs, leases };
}

/** Performs a random write. The same random sequence produces the same writes on any etcd. */
function writeRandomly(etcd: EtcdCluster, { intn }: Pick<Random, 'intn'>): void {
  const key = `key-${intn(8)}`;
  const { revision } = etcd.range(key);
  const lease = etcd.leases().length ? Math.min(...etcd.leases()) : 0;
  const actions = [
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
    actions[intn(actions.length)]!();
  } catch (error) {
    expect(String(error)).toContain('lease already exists');
  }
}

describe('an etcd restored from its saved state', () => {
  it.each([1, 2, 3])(
    'keeps every acknowledged write, whenever it was stopped (seed %i)',
    (seed) => {
      const control = createReferenceEtcd(clock);
      let etcd = disk.start(clock);
      const faultRandom = seededRandom(seed);
      const controlRandom = seededRandom(seed);
      const etcdRandom = seededRandom(seed);
      for (let i = 0; i < 200; i++) {
        writeRandomly(control, controlRandom);
        writeRandomly(etcd, etcdRandom);
        disk.saveLog(etcd);
        if (faultRandom.intn(30) === 0) disk.saveSnapshot(etcd, faultRandom.intn(2) === 0);
        if (faultRandom.intn(30) === 0) etcd.stop(1 + faultRandom.intn(3));
        if (faultRandom.intn(15) === 0) etcd.restart();
        if (etcd.status.length > 1 && faultRandom.intn(20) > 0) continue;
        etcd = disk.start(clock);
        expect(getVisibleState(etcd)).toEqual(getVisibleState(control));
      }
    },
  );

  it('continues from its previous revision, term and log index', () => {
    const old = disk.start(clock);
    old.stop(old.leader.id);
    const { revision } = old.put('a', 'x');
    disk.saveSnapshot(old);
    const { term, index } = old.status[0]!;
    const etcd = disk.start(clock);
    expect(etcd.range('a').kvs[0]?.modRevision).toBe(revision);
    expect(etcd.put('a', 'y').revision).toBe(revision + 1);
    expect(etcd.leader.term).toBeGreaterThan(term);
    expect(etcd.status.every((member) => member.index > index)).toBe(true);
  });

  it('cancels a watch that starts before the snapshot', () => {
    const old = disk.start(clock);
    for (const value of ['1', '2', '3']) old.put('a', value);
    disk.saveSnapshot(old);
    old.put('a', '4');
    disk.saveLog(old);
    const etcd = disk.start(clock);
    const drain = (startRevision: number) => etcd.drain(etcd.watch('a', { startRevision }));
    expect(drain(3)).toMatchObject([{ canceled: true, compactRevision: 4 }]);
    expect(drain(5)).toMatchObject([{ events: [{ kv: { value: '4', version: 4 } }] }]);
  });

  it('resets each lease to its full TTL', () => {
    const old = disk.start(clock);
    old.grant(7, 60);
    old.put('a', 'x', { lease: 7 });
    clock.advance(50_000);
    disk.saveSnapshot(old);
    const etcd = disk.start(clock);
    expect(etcd.timeToLive(7)).toEqual({ id: 7, ttl: 61, grantedTtl: 60, keys: ['a'] });
    clock.advance(62_000);
    etcd.expireLeases();
    expect(etcd.range('a').count).toBe(0);
  });

  it("doesn't buffer a log if it was created without saved state", () => {
    const etcd = createReferenceEtcd(clock);
    etcd.put('a', 'x');
    expect(etcd.takeLog()).toEqual([]);
  });
});

describe('damaged saved state', () => {
  beforeEach(() => {
    const etcd = disk.start(clock);
    etcd.put('a', '1');
    disk.saveLog(etcd);
    disk.saveSnapshot(etcd);
    for (const value of ['2', '3', '4']) etcd.put('a', value);
    disk.saveLog(etcd);
  });
  const start = () => disk.start(clock).range('a').kvs[0]?.value;

  it('ignores an incomplete last log line, whose write was never acknowledged', () => {
    expect(start()).toBe('4');
    disk.log[2] = disk.log[2]!.slice(0, 30);
    expect(start()).toBe('3');
    disk.log[2] = '';
    expect(start()).toBe('3');
  });

  it('throws an error that identifies any other damaged line', () => {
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
