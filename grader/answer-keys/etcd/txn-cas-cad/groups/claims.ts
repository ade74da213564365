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
import { FakeEtcd } from '../fake-etcd.ts';
import { get, getValue, listKeys, put } from '../requests.ts';

/**
 * Tests using and releasing a lock built on etcd transactions (rules 15 to 17 of the exercise's
 * brief). A claim is an owner's place in the lock's queue: the key `<lock>/<owner>` and its
 * createRevision. The oldest claim holds the lock, and a claim is lost once its key is deleted.
 * `server.interleave` runs another client's action just before the next request.
 */
export function testClaims(): void {
  let server: FakeEtcd;
  beforeEach(() => {
    server = new FakeEtcd(acquire);
  });

  /**
   * Puts the key with a call that the learner can see, then gets the claim from the reference
   * solution.
   */
  const joinQueue = (owner: string) => {
    server.store.put(`jobs/${owner}`, '');
    return reference.acquire(server.etcd, 'jobs', owner);
  };
  const loseClaim = (owner: string) => server.store.deleteRange(`jobs/${owner}`);

  it('runs the operations of whileHeld as long as the claim is valid (rule 16)', () => {
    const anna = joinQueue('anna');
    server.store.put('jobs/anna', 'still here');
    expect(whileHeld(server.etcd, anna, [put('report', 'by anna'), get('report')])).toMatchObject({
      revision: 4,
      succeeded: true,
      responses: [{ revision: 4 }, { count: 1 }],
    });
    expect(getValue(server, 'report'), 'Value of "report" afterward').toBe('by anna');
  });

  it('releases a claim, whether it is held or waiting (rule 17)', () => {
    const [anna, ben] = [joinQueue('anna'), joinQueue('ben')];
    joinQueue('cleo');
    expect(release(server.etcd, ben), 'Releasing a waiting claim').toBe(true);
    expect(release(server.etcd, anna), 'Releasing a held claim').toBe(true);
    expect(listKeys(server.store), 'Keys afterward').toEqual(['jobs/cleo']);
  });

  it('releases only its own key, not others with the same prefix (rule 17)', () => {
    const ann = joinQueue('ann');
    joinQueue('anna');
    expect(release(server.etcd, ann), "Releasing ann's claim").toBe(true);
    expect(listKeys(server.store), 'Keys afterward').toEqual(['jobs/anna']);
  });

  it("doesn't release a claim that is gone (rule 17)", () => {
    const anna = joinQueue('anna');
    loseClaim('anna');
    expect(release(server.etcd, anna)).toBe(false);
    expect(server.store.revision, "The store's revision afterward").toBe(3);
  });

  it("doesn't release a later claim by the same owner (rules 15 and 17)", () => {
    const before = joinQueue('anna');
    loseClaim('anna');
    joinQueue('anna');
    expect(release(server.etcd, before), 'Releasing the lost claim').toBe(false);
    expect(listKeys(server.store), 'Keys afterward').toEqual(['jobs/anna']);
  });

  it('checks the claim in whileHeld even with only reads, or no operations (rule 16)', () => {
    const anna = joinQueue('anna');
    loseClaim('anna');
    const failed = { succeeded: false };
    expect(whileHeld(server.etcd, anna, [get('report')]), 'rule 16').toMatchObject(failed);
    expect(whileHeld(server.etcd, anna, []), 'rule 16').toMatchObject(failed);
  });

  it('sends a single request for whileHeld (rule 17)', () => {
    const anna = joinQueue('anna');
    server.requests = 0;
    whileHeld(server.etcd, anna, [put('report', 'by anna')]);
    expect(server.requests, 'Requests sent, rule 17').toBe(1);
  });

  it('treats a claim as valid after its key is updated (rule 15)', () => {
    const anna = joinQueue('anna');
    server.store.put('jobs/anna', 'still here');
    expect(release(server.etcd, anna), 'The release, rules 15 and 17').toBe(true);
  });

  it('sends a single request for release (rule 17)', () => {
    const before = joinQueue('anna');
    server.requests = 0;
    server.interleave(() => {
      loseClaim('anna');
      server.store.put('jobs/anna', 'a new session');
    });
    expect(release(server.etcd, before), 'Releasing a claim that was just lost').toBe(false);
    expect(server.requests, 'Requests sent').toBe(1);
    expect(listKeys(server.store), 'Keys afterward').toEqual(['jobs/anna']);
  });

  it('writes nothing for an owner that has lost the lock without noticing (rules 15 and 16)', () => {
    const anna = joinQueue('anna');
    loseClaim('anna');
    joinQueue('ben');
    const late = [put('report', 'by anna')];
    expect(whileHeld(server.etcd, anna, late)).toMatchObject({ succeeded: false });
    joinQueue('anna');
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

    // Anna's lease expires while she's asleep, so etcd deletes the key attached to it.
    const deletionRevision = server.store.deleteRange('leader/anna').revision;
    expect(ben.waitFor, 'What ben is watching for').toMatchObject({ key: 'leader/anna' });
    expect(
      server.store
        .changes(ben.waitFor?.startRevision ?? 1)
        .filter(({ kv }) => kv.key === ben.waitFor?.key),
      "What ben's watch reports",
    ).toMatchObject([{ type: 'DELETE', kv: { modRevision: deletionRevision } }]);
    const next = acquire(server.etcd, 'leader', 'ben', 8);
    expect(next, "ben's current claim").toMatchObject({
      held: true,
      createRevision: ben.createRevision,
    });
    whileHeld(server.etcd, next, [put('plan', 'by ben')]);

    const late = whileHeld(server.etcd, anna, [put('plan', 'by anna, too late')]);
    expect(late.succeeded, 'Whether anna could still write').toBe(false);
    expect(release(server.etcd, anna), 'Whether anna had anything to release').toBe(false);
    expect(getValue(server, 'plan'), 'The plan').toBe('by ben');
    expect(cleo.waitFor?.key, 'The key that cleo has been watching all along').toBe('leader/ben');
    expect(holder(server.etcd, 'leader'), 'The leader').toBe('ben');
  });

  it('handles the large revisions of a long-running etcd', () => {
    server = new FakeEtcd(acquire, new OldStore());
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
    const learnerEtcd = { txn: (txnRequest: TxnRequest) => txn(store, txnRequest) };
    const anna = acquire(learnerEtcd, 'jobs', 'anna');
    expect(acquire(learnerEtcd, 'jobs', 'ben')).toMatchObject({ waitFor: { key: 'jobs/anna' } });
    expect(compareAndSwap(learnerEtcd, 'jobs/anna', anna.createRevision, 'busy').succeeded).toBe(
      true,
    );
    expect(release(learnerEtcd, anna), 'Whether the claim could be released').toBe(true);
    expect(holder(learnerEtcd, 'jobs')).toBe('ben');
  });
}
