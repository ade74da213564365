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
import { OldStore, revisionOffset } from '../../mvcc-store/old-store.ts';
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

  it('runs the operations of whileHeld as long as the claim is valid (rule 16)', () => {
    const anna = claimOf('anna');
    server.store.put('jobs/anna', 'still here');
    expect(whileHeld(server.etcd, anna, [put('report', 'by anna'), get('report')])).toMatchObject({
      revision: 4,
      succeeded: true,
      responses: [{ revision: 4 }, { count: 1 }],
    });
    expect(valueIn(server, 'report'), 'Value of "report" afterward').toBe('by anna');
  });

  it('releases a claim, whether it is held or waiting (rule 17)', () => {
    const [anna, ben] = [claimOf('anna'), claimOf('ben')];
    claimOf('cleo');
    expect(release(server.etcd, ben), 'Releasing a waiting claim').toBe(true);
    expect(release(server.etcd, anna), 'Releasing a held claim').toBe(true);
    expect(keysOf(server.store), 'Keys afterward').toEqual(['jobs/cleo']);
  });

  it('releases only its own key, not others with the same prefix (rule 17)', () => {
    const ann = claimOf('ann');
    claimOf('anna');
    expect(release(server.etcd, ann), "Releasing ann's claim").toBe(true);
    expect(keysOf(server.store), 'Keys afterward').toEqual(['jobs/anna']);
  });

  it("doesn't release a claim that is gone (rule 17)", () => {
    const anna = claimOf('anna');
    lost('anna');
    expect(release(server.etcd, anna)).toBe(false);
    expect(server.store.revision, "The store's revision afterward").toBe(3);
  });

  it("doesn't release a later claim by the same owner (rules 15 and 17)", () => {
    const before = claimOf('anna');
    lost('anna');
    claimOf('anna');
    expect(release(server.etcd, before), 'Releasing the lost claim').toBe(false);
    expect(keysOf(server.store), 'Keys afterward').toEqual(['jobs/anna']);
  });

  it('checks the claim in whileHeld even with only reads, or no operations (rule 16)', () => {
    const anna = claimOf('anna');
    lost('anna');
    const refused = { succeeded: false };
    expect(whileHeld(server.etcd, anna, [get('report')]), 'rule 16').toMatchObject(refused);
    expect(whileHeld(server.etcd, anna, []), 'rule 16').toMatchObject(refused);
  });

  it('sends a single request for whileHeld (rule 17)', () => {
    const anna = claimOf('anna');
    server.requests = 0;
    whileHeld(server.etcd, anna, [put('report', 'by anna')]);
    expect(server.requests, 'Requests sent, rule 17').toBe(1);
  });

  it('treats a claim as valid after its key is updated (rule 15)', () => {
    const anna = claimOf('anna');
    server.store.put('jobs/anna', 'still here');
    expect(release(server.etcd, anna), 'The release, rules 15 and 17').toBe(true);
  });

  it('sends a single request for release (rule 17)', () => {
    const before = claimOf('anna');
    server.requests = 0;
    server.meanwhile(() => {
      lost('anna');
      server.store.put('jobs/anna', 'a new session');
    });
    expect(release(server.etcd, before), 'Releasing a claim that was just lost').toBe(false);
    expect(server.requests, 'Requests sent').toBe(1);
    expect(keysOf(server.store), 'Keys afterward').toEqual(['jobs/anna']);
  });

  it('writes nothing for an owner that has lost the lock without noticing (rules 15 and 16)', () => {
    const anna = claimOf('anna');
    lost('anna');
    claimOf('ben');
    const late = [put('report', 'by anna')];
    expect(whileHeld(server.etcd, anna, late)).toMatchObject({ succeeded: false });
    claimOf('anna');
    expect(
      whileHeld(server.etcd, anna, late),
      'Using the lost claim, after anna has rejoined the queue',
    ).toMatchObject({ succeeded: false });
    expect(server.store.range('report').count, 'Number of "report" keys afterward').toBe(0);
  });

  it('stops a leader that was replaced while asleep from doing any harm (rules 15 and 16)', () => {
    const anna = acquire(server.etcd, 'leader', 'anna', 7);
    const ben = acquire(server.etcd, 'leader', 'ben', 8);
    const cleo = acquire(server.etcd, 'leader', 'cleo', 9);
    whileHeld(server.etcd, anna, [put('plan', 'by anna')]);

    // Her lease runs out while she sleeps; etcd deletes what is attached to it.
    const gone = server.store.deleteRange('leader/anna').revision;
    expect(ben.waitFor, 'What ben is watching for').toMatchObject({ key: 'leader/anna' });
    expect(
      server.store
        .changes(ben.waitFor?.startRevision ?? 1)
        .filter(({ kv }) => kv.key === ben.waitFor?.key),
      "What ben's watch reports",
    ).toMatchObject([{ type: 'DELETE', kv: { modRevision: gone } }]);
    const next = acquire(server.etcd, 'leader', 'ben', 8);
    expect(next, "ben's current claim").toMatchObject({
      held: true,
      createRevision: ben.createRevision,
    });
    whileHeld(server.etcd, next, [put('plan', 'by ben')]);

    const late = whileHeld(server.etcd, anna, [put('plan', 'by anna, too late')]);
    expect(late.succeeded, 'Whether anna could still write').toBe(false);
    expect(release(server.etcd, anna), 'Whether anna had anything to release').toBe(false);
    expect(valueIn(server, 'plan'), 'The plan').toBe('by ben');
    expect(cleo.waitFor?.key, 'The key that cleo has been watching all along').toBe('leader/ben');
    expect(holder(server.etcd, 'leader'), 'The leader').toBe('ben');
  });

  it('handles the large revisions of a long-running etcd', () => {
    server = new Server(acquire, new OldStore());
    const anna = acquire(server.etcd, 'jobs', 'anna');
    const ben = acquire(server.etcd, 'jobs', 'ben');
    expect(ben.waitFor?.startRevision, 'startRevision for ben').toBe(revisionOffset + 4);
    const swap = compareAndSwap(server.etcd, 'jobs/anna', anna.createRevision, 'busy');
    expect(swap, "anna's swap").toEqual({ succeeded: true, revision: revisionOffset + 4 });
    expect(whileHeld(server.etcd, anna, []).succeeded, "Is anna's claim valid?").toBe(true);
    expect(release(server.etcd, anna), "anna's release").toBe(true);
  });

  it("runs a lock on your own txn just as on etcd's", () => {
    const { store } = server;
    const own = { txn: (asked: TxnRequest) => txn(store, asked) };
    const anna = acquire(own, 'jobs', 'anna');
    expect(acquire(own, 'jobs', 'ben')).toMatchObject({ waitFor: { key: 'jobs/anna' } });
    expect(compareAndSwap(own, 'jobs/anna', anna.createRevision, 'busy').succeeded).toBe(true);
    expect(release(own, anna), 'Whether the claim could be released').toBe(true);
    expect(holder(own, 'jobs')).toBe('ben');
  });
}
