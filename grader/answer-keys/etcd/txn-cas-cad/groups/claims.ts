import type { TxnRequest } from 'course/kit';
import { beforeEach, expect, it } from 'vitest';
import {
  acquire,
  compareAndSwap,
  holder,
  release,
  txn,
  whileHeld,
} from '#exercise/etcd/txn-cas-cad';
import * as reference from '#reference/etcd/txn-cas-cad';
import { age, OldStore } from '../../mvcc-store/old-store.ts';
import { get, keysOf, put, valueIn } from '../requests.ts';
import { Server } from '../server.ts';

/** Rules 15 to 17. */
export function testClaims(): void {
  let server: Server;
  beforeEach(() => {
    server = new Server(acquire);
  });

  /** Puts the key where the learner sees it, then looks how the queue stands. */
  const claimOf = (owner: string) => {
    server.store.put(`jobs/${owner}`, '');
    return reference.acquire(server.etcd, 'jobs', owner);
  };
  const lost = (owner: string) => server.store.deleteRange(`jobs/${owner}`);

  it('whileHeld carries out its operations as long as the claim stands (rule 16)', () => {
    const anna = claimOf('anna');
    server.store.put('jobs/anna', 'still here');
    expect(whileHeld(server.etcd, anna, [put('report', 'by anna'), get('report')])).toMatchObject({
      revision: 4,
      succeeded: true,
      responses: [{ revision: 4 }, { count: 1 }],
    });
    expect(valueIn(server, 'report'), 'Value of report afterwards').toBe('by anna');
  });

  it('a release ends the claim, held or waiting (rule 17)', () => {
    const [anna, ben] = [claimOf('anna'), claimOf('ben')];
    claimOf('cleo');
    expect(release(server.etcd, ben), 'Release of a claim that waits').toBe(true);
    expect(release(server.etcd, anna), 'Release of a claim that is held').toBe(true);
    expect(keysOf(server.store), 'Keys afterwards').toEqual(['jobs/cleo']);
  });

  it('a release deletes one key, not those that begin alike (rule 17)', () => {
    const ann = claimOf('ann');
    claimOf('anna');
    expect(release(server.etcd, ann), 'Release of the claim of ann').toBe(true);
    expect(keysOf(server.store), 'Keys afterwards').toEqual(['jobs/anna']);
  });

  it('a claim that is gone cannot be released (rule 17)', () => {
    const anna = claimOf('anna');
    lost('anna');
    expect(release(server.etcd, anna)).toBe(false);
    expect(server.store.revision, "The store's revision afterwards").toBe(3);
  });

  it('a release leaves a later claim of the same owner alone (rules 15 and 17)', () => {
    const before = claimOf('anna');
    lost('anna');
    claimOf('anna');
    expect(release(server.etcd, before), 'Release of the claim that was lost').toBe(false);
    expect(keysOf(server.store), 'Keys afterwards').toEqual(['jobs/anna']);
  });

  it('whileHeld asks for the claim also if it only reads, or has no operations (rule 16)', () => {
    const anna = claimOf('anna');
    lost('anna');
    const refused = { succeeded: false };
    expect(whileHeld(server.etcd, anna, [get('report')]), 'rule 16').toMatchObject(refused);
    expect(whileHeld(server.etcd, anna, []), 'rule 16').toMatchObject(refused);
  });

  it('whileHeld is a single request (rule 17)', () => {
    const anna = claimOf('anna');
    server.requests = 0;
    whileHeld(server.etcd, anna, [put('report', 'by anna')]);
    expect(server.requests, 'Requests made, rule 17').toBe(1);
  });

  it('a claim still stands when its key has been written again (rule 15)', () => {
    const anna = claimOf('anna');
    server.store.put('jobs/anna', 'still here');
    expect(release(server.etcd, anna), 'The release, rules 15 and 17').toBe(true);
  });

  it('a release is a single request (rule 17)', () => {
    const before = claimOf('anna');
    server.requests = 0;
    server.meanwhile(() => {
      lost('anna');
      server.store.put('jobs/anna', 'a new session');
    });
    expect(release(server.etcd, before), 'Release of a claim lost just before').toBe(false);
    expect(server.requests, 'Requests made').toBe(1);
    expect(keysOf(server.store), 'Keys afterwards').toEqual(['jobs/anna']);
  });

  it('whoever has lost the lock without noticing writes nothing (rules 15 and 16)', () => {
    const anna = claimOf('anna');
    lost('anna');
    claimOf('ben');
    const late = [put('report', 'by anna')];
    expect(whileHeld(server.etcd, anna, late)).toMatchObject({ succeeded: false });
    claimOf('anna');
    expect(
      whileHeld(server.etcd, anna, late),
      'With the lost claim, after anna has queued again',
    ).toMatchObject({ succeeded: false });
    expect(server.store.range('report').count, 'Count of report afterwards').toBe(0);
  });

  it('a leader that slept through its own deposition does no harm (rules 15 and 16)', () => {
    const anna = acquire(server.etcd, 'leader', 'anna', 7);
    const ben = acquire(server.etcd, 'leader', 'ben', 8);
    const cleo = acquire(server.etcd, 'leader', 'cleo', 9);
    whileHeld(server.etcd, anna, [put('plan', 'by anna')]);

    // Her lease runs out while she sleeps; etcd deletes what is attached to it.
    const gone = server.store.deleteRange('leader/anna').revision;
    expect(ben.waitFor, 'What ben watches for').toMatchObject({ key: 'leader/anna' });
    expect(
      server.store
        .changes(ben.waitFor?.startRevision ?? 1)
        .filter(({ kv }) => kv.key === ben.waitFor?.key),
      'What his watch tells him',
    ).toMatchObject([{ type: 'DELETE', kv: { modRevision: gone } }]);
    const next = acquire(server.etcd, 'leader', 'ben', 8);
    expect(next, 'The claim of ben now').toMatchObject({
      held: true,
      createRevision: ben.createRevision,
    });
    whileHeld(server.etcd, next, [put('plan', 'by ben')]);

    const late = whileHeld(server.etcd, anna, [put('plan', 'by anna, too late')]);
    expect(late.succeeded, 'Whether anna could still write').toBe(false);
    expect(release(server.etcd, anna), 'Whether anna had anything to release').toBe(false);
    expect(valueIn(server, 'plan'), 'The plan').toBe('by ben');
    expect(cleo.waitFor?.key, 'Key that cleo has watched all the time').toBe('leader/ben');
    expect(holder(server.etcd, 'leader'), 'The leader').toBe('ben');
  });

  it('an etcd that has lived for long has large revisions', () => {
    server = new Server(acquire, new OldStore());
    const anna = acquire(server.etcd, 'jobs', 'anna');
    const ben = acquire(server.etcd, 'jobs', 'ben');
    expect(ben.waitFor?.startRevision, 'startRevision for ben').toBe(age + 4);
    const swap = compareAndSwap(server.etcd, 'jobs/anna', anna.createRevision, 'busy');
    expect(swap, 'The swap by anna').toEqual({ succeeded: true, revision: age + 4 });
    expect(whileHeld(server.etcd, anna, []).succeeded, 'Does the claim of anna stand?').toBe(true);
    expect(release(server.etcd, anna), 'The release by anna').toBe(true);
  });

  it('a lock on your own transactions works as on those of etcd', () => {
    const { store } = server;
    const own = { txn: (asked: TxnRequest) => txn(store, asked) };
    const anna = acquire(own, 'jobs', 'anna');
    expect(acquire(own, 'jobs', 'ben')).toMatchObject({ waitFor: { key: 'jobs/anna' } });
    expect(compareAndSwap(own, 'jobs/anna', anna.createRevision, 'busy').succeeded).toBe(true);
    expect(release(own, anna), 'Whether the claim could be released').toBe(true);
    expect(holder(own, 'jobs')).toBe('ben');
  });
}
