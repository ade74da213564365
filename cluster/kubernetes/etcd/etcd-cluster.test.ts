import { type ManualClock, manualClock } from 'course/kit';
import { beforeEach, describe, expect, it } from 'vitest';
import type { EtcdCluster } from './etcd-cluster.ts';
import { liveThroughCrashes, valuesOf } from './testing/live-through-crashes.ts';
import { newEtcd } from './testing/reference-etcd.ts';

let clock: ManualClock;
let etcd: EtcdCluster;
beforeEach(() => {
  clock = manualClock();
  etcd = newEtcd(clock);
});

/** Time passes without any client. */
function pass(seconds: number): void {
  for (let tick = 0; tick < seconds * 10; tick++) {
    clock.advance(100);
    etcd.tick();
  }
  etcd.expireLeases();
}

function read(key: string): string | undefined {
  return etcd.range(key).kvs[0]?.value;
}

/** The different states of the members; one if all have the same. */
function states() {
  return new Set(
    etcd.status.map(({ index, revision, dbSize }) => `${index} ${revision} ${dbSize}`),
  );
}

describe('an etcd of three members', () => {
  it('takes a request without options as one without options', () => {
    expect(etcd.put('a', 'x')).toEqual({ revision: 2 });
    expect(etcd.put('a', 'y', { lease: undefined, prevKv: true }).prevKv?.value).toBe('x');
    expect(etcd.deleteRange('a')).toEqual({ revision: 4, deleted: 1 });
  });

  it('can put a key without changing its value', () => {
    etcd.grant(7, 60);
    etcd.put('a', 'x');
    etcd.put('a', '', { ignoreValue: true, lease: 7 });
    expect(etcd.range('a').kvs).toMatchObject([{ value: 'x', version: 2, lease: 7 }]);
    expect(() => etcd.put('b', '', { ignoreValue: true })).toThrow('key not found');
    expect(() => etcd.put('a', 'y', { ignoreValue: true })).toThrow('value is provided');
  });

  it('elects a new leader also when no client asks for anything', () => {
    const old = etcd.leader;
    etcd.stop(old.id);
    pass(5);
    expect(etcd.status.map(({ leader }) => leader)).not.toContain(old.id);
    expect(etcd.status[0]!.term).toBeGreaterThan(old.term);
  });

  it('lets another member lead when somebody wants that', () => {
    for (const id of [3, 1, 2, 2]) {
      etcd.put('a', String(id));
      expect(etcd.moveLeader(id)).toBe(id);
      expect(etcd.leader.id).toBe(id);
      expect(read('a')).toBe(String(id));
    }
    etcd.stop(3);
    expect(etcd.moveLeader(3)).toBe(2);
  });

  it('answers nobody when two members have crashed, and everybody when one of them is back', () => {
    etcd.put('a', 'x');
    etcd.stop(1);
    etcd.stop(2);
    expect(() => etcd.range('a')).toThrow('only 1 of 3 etcd members are running');
    etcd.expireLeases();
    expect(etcd.restart([2])).toEqual([2]);
    expect(read('a')).toBe('x');
  });

  it('tells a watcher each change once, whoever leads', () => {
    const watch = etcd.watch('a');
    const told = () => etcd.drain(watch).flatMap(({ events }) => events.map(({ kv }) => kv.value));
    etcd.put('a', '1');
    expect(told()).toEqual(['1']);
    etcd.put('b', 'x');
    const { revision } = etcd.put('b', 'y');
    expect(told()).toEqual([]);
    etcd.compact(revision);
    etcd.stop(etcd.leader.id);
    etcd.put('a', '2');
    expect(told()).toEqual(['2']);
    expect(told()).toEqual([]);
  });
});

describe('a lease', () => {
  it('gets an id from etcd if the client chooses none', () => {
    const ids = [1, 2, 3].map(() => etcd.grant(0, 60).id);
    expect(new Set([0, ...ids]).size).toBe(4);
    expect([...etcd.leases()].sort()).toEqual(ids.sort());
    expect(() => etcd.grant(ids[0]!, 60)).toThrow('lease already exists');
  });

  it('deletes its keys at one revision on every member when it has run out', () => {
    etcd.grant(7, 5);
    etcd.put('a', 'x', { lease: 7 });
    const { revision } = etcd.put('b', 'x', { lease: 7 });
    const watch = etcd.watch('\0', { rangeEnd: '\0' });
    pass(4);
    expect(etcd.drain(watch)).toEqual([]);
    pass(2);
    pass(1);
    expect(etcd.drain(watch).flatMap(({ events }) => events)).toMatchObject([
      { type: 'DELETE', kv: { key: 'a', modRevision: revision + 1 } },
      { type: 'DELETE', kv: { key: 'b', modRevision: revision + 1 } },
    ]);
    expect(etcd.status.map((member) => member.revision)).toEqual(Array(3).fill(revision + 1));
    expect(states().size).toBe(1);
  });

  it('lives on as long as somebody keeps it alive, and not after it was revoked', () => {
    etcd.grant(7, 5);
    etcd.put('a', 'x', { lease: 7 });
    for (let i = 0; i < 5; i++) {
      pass(4);
      expect(etcd.keepAlive(7)).toEqual({ id: 7, ttl: 5 });
    }
    expect(read('a')).toBe('x');
    etcd.revoke(7);
    expect(read('a')).toBeUndefined();
    expect(etcd.timeToLive(7).ttl).toBe(-1);
    expect(() => etcd.keepAlive(7)).toThrow('requested lease not found');
  });

  it('survives a change of leader, with its full time and an election’s time more', () => {
    etcd.grant(7, 60);
    etcd.put('a', 'x', { lease: 7 });
    pass(50);
    etcd.stop(etcd.leader.id);
    expect(etcd.timeToLive(7)).toEqual({ id: 7, ttl: 61, grantedTtl: 60, keys: ['a'] });
    pass(60);
    expect(read('a')).toBe('x');
    pass(1);
    expect(read('a')).toBeUndefined();
  });

  it('is not ended by a member that led once', () => {
    etcd.grant(7, 5);
    pass(3);
    etcd.stop(etcd.leader.id);
    etcd.keepAlive(7);
    etcd.restart();
    pass(4);
    expect(etcd.leases()).toEqual([7]);
  });
});

describe('a log that was cut', () => {
  it('is not missed by a member that starts again', () => {
    etcd.grant(7, 3600);
    etcd.stop(etcd.leader.id);
    for (let i = 0; i < 1100; i++) {
      etcd.put('a', String(i));
      etcd.tick();
    }
    etcd.restart();
    pass(5);
    expect(states().size).toBe(1);
    etcd.stop(etcd.leader.id);
    expect(read('a')).toBe('1099');
    expect(etcd.leases()).toEqual([7]);
  });

  it.each([1, 2, 3])('loses nothing, whoever crashes when (seed %i)', (seed) => {
    const written = liveThroughCrashes(etcd, clock, seed);
    expect(valuesOf(etcd)).toEqual(written);
    expect(states().size).toBe(1);
  });
});
