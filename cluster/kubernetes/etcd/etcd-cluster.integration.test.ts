import { type ManualClock, manualClock } from 'course/kit';
import { beforeEach, describe, expect, it } from 'vitest';
import type { EtcdCluster } from './etcd-cluster.ts';
import { createReferenceEtcd } from './testing/reference-etcd.ts';
import { readAllValues, writeWithCrashes } from './testing/write-with-crashes.ts';

let clock: ManualClock;
let etcd: EtcdCluster;
beforeEach(() => {
  clock = manualClock();
  etcd = createReferenceEtcd(clock);
});

/** Advances time without any client requests. */
function advanceSeconds(seconds: number): void {
  for (let tick = 0; tick < seconds * 10; tick++) {
    clock.advance(100);
    etcd.tick();
  }
  etcd.expireLeases();
}

function read(key: string): string | undefined {
  return etcd.range(key).kvs[0]?.value;
}

/** Returns the members' distinct states. The set has one entry if they all agree. */
function distinctStates() {
  return new Set(
    etcd.status.map(({ index, revision, dbSize }) => `${index} ${revision} ${dbSize}`),
  );
}

describe('a three-member etcd', () => {
  it('accepts requests with missing or undefined options', () => {
    expect(etcd.put('a', 'x')).toEqual({ revision: 2 });
    expect(etcd.put('a', 'y', { lease: undefined, prevKv: true }).prevKv?.value).toBe('x');
    expect(etcd.deleteRange('a')).toEqual({ revision: 4, deleted: 1 });
  });

  it("keeps a key's value on a put with ignoreValue", () => {
    etcd.grant(7, 60);
    etcd.put('a', 'x');
    etcd.put('a', '', { ignoreValue: true, lease: 7 });
    expect(etcd.range('a').kvs).toMatchObject([{ value: 'x', version: 2, lease: 7 }]);
    expect(() => etcd.put('b', '', { ignoreValue: true })).toThrow('key not found');
    expect(() => etcd.put('a', 'y', { ignoreValue: true })).toThrow('value is provided');
  });

  it('elects a new leader even without client requests', () => {
    const oldLeader = etcd.leader;
    etcd.stop(oldLeader.id);
    advanceSeconds(5);
    expect(etcd.status.map(({ leader }) => leader)).not.toContain(oldLeader.id);
    expect(etcd.status[0]!.term).toBeGreaterThan(oldLeader.term);
  });

  it('transfers leadership on request', () => {
    for (const id of [3, 1, 2, 2]) {
      etcd.put('a', String(id));
      expect(etcd.moveLeader(id)).toBe(id);
      expect(etcd.leader.id).toBe(id);
      expect(read('a')).toBe(String(id));
    }
    etcd.stop(3);
    expect(etcd.moveLeader(3)).toBe(2);
  });

  it('is unavailable with two members down and recovers when one restarts', () => {
    etcd.put('a', 'x');
    etcd.stop(1);
    etcd.stop(2);
    expect(() => etcd.range('a')).toThrow('only 1 of 3 etcd members are running');
    etcd.expireLeases();
    expect(etcd.restart([2])).toEqual([2]);
    expect(read('a')).toBe('x');
  });

  it('delivers each change to a watcher once, across leader changes', () => {
    const watch = etcd.watch('a');
    const drainValues = () =>
      etcd.drain(watch).flatMap(({ events }) => events.map(({ kv }) => kv.value));
    etcd.put('a', '1');
    expect(drainValues()).toEqual(['1']);
    etcd.put('b', 'x');
    const { revision } = etcd.put('b', 'y');
    expect(drainValues()).toEqual([]);
    etcd.compact(revision);
    etcd.stop(etcd.leader.id);
    etcd.put('a', '2');
    expect(drainValues()).toEqual(['2']);
    expect(drainValues()).toEqual([]);
  });
});

describe('a lease', () => {
  it("gets a generated id if the client doesn't choose one", () => {
    const ids = [1, 2, 3].map(() => etcd.grant(0, 60).id);
    expect(new Set([0, ...ids]).size).toBe(4);
    expect([...etcd.leases()].sort()).toEqual(ids.sort());
    expect(() => etcd.grant(ids[0]!, 60)).toThrow('lease already exists');
  });

  it('deletes its keys in a single revision on every member when it expires', () => {
    etcd.grant(7, 5);
    etcd.put('a', 'x', { lease: 7 });
    const { revision } = etcd.put('b', 'x', { lease: 7 });
    const watch = etcd.watch('\0', { rangeEnd: '\0' });
    advanceSeconds(4);
    expect(etcd.drain(watch)).toEqual([]);
    advanceSeconds(2);
    advanceSeconds(1);
    expect(etcd.drain(watch).flatMap(({ events }) => events)).toMatchObject([
      { type: 'DELETE', kv: { key: 'a', modRevision: revision + 1 } },
      { type: 'DELETE', kv: { key: 'b', modRevision: revision + 1 } },
    ]);
    expect(etcd.status.map((member) => member.revision)).toEqual(Array(3).fill(revision + 1));
    expect(distinctStates().size).toBe(1);
  });

  it("lasts while it's kept alive, until it's revoked", () => {
    etcd.grant(7, 5);
    etcd.put('a', 'x', { lease: 7 });
    for (let i = 0; i < 5; i++) {
      advanceSeconds(4);
      expect(etcd.keepAlive(7)).toEqual({ id: 7, ttl: 5 });
    }
    expect(read('a')).toBe('x');
    etcd.revoke(7);
    expect(read('a')).toBeUndefined();
    expect(etcd.timeToLive(7).ttl).toBe(-1);
    expect(() => etcd.keepAlive(7)).toThrow('requested lease not found');
  });

  it('restarts with its full TTL plus the election timeout after a leader change', () => {
    etcd.grant(7, 60);
    etcd.put('a', 'x', { lease: 7 });
    advanceSeconds(50);
    etcd.stop(etcd.leader.id);
    expect(etcd.timeToLive(7)).toEqual({ id: 7, ttl: 61, grantedTtl: 60, keys: ['a'] });
    advanceSeconds(60);
    expect(read('a')).toBe('x');
    advanceSeconds(1);
    expect(read('a')).toBeUndefined();
  });

  it("isn't expired by a former leader", () => {
    etcd.grant(7, 5);
    advanceSeconds(3);
    etcd.stop(etcd.leader.id);
    etcd.keepAlive(7);
    etcd.restart();
    advanceSeconds(4);
    expect(etcd.leases()).toEqual([7]);
  });
});

describe('log truncation', () => {
  it("doesn't affect a member that restarts afterwards", () => {
    etcd.grant(7, 3600);
    etcd.stop(etcd.leader.id);
    for (let i = 0; i < 1100; i++) {
      etcd.put('a', String(i));
      etcd.tick();
    }
    etcd.restart();
    advanceSeconds(5);
    expect(distinctStates().size).toBe(1);
    etcd.stop(etcd.leader.id);
    expect(read('a')).toBe('1099');
    expect(etcd.leases()).toEqual([7]);
  });

  it.each([1, 2, 3])('loses no writes under random crashes (seed %i)', (seed) => {
    const written = writeWithCrashes(etcd, clock, seed);
    expect(readAllValues(etcd)).toEqual(written);
    expect(distinctStates().size).toBe(1);
  });
});
