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
import { expectKeys, expectRequests, expectValue } from '../expectations.ts';
import { FakeEtcd } from '../fake-etcd.ts';
import { get, put } from '../requests.ts';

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
    const response = whileHeld(server.etcd, anna, [put('report', 'by anna'), get('report')]);
    expect(
      response,
      response?.succeeded
        ? 'Rule 16: The claim is valid'
        : `Rules 15 and 16: The claim's key was put again, so its modRevision is 3, but its createRevision is still 2. ${server.describeConditions()}`,
    ).toMatchObject({
      succeeded: true,
      revision: 4,
      responses: [{ revision: 4 }, { count: 1 }],
    });
    expectValue(server, 'report', 'by anna');
  });

  it('releases a claim, whether it is held or waiting (rule 17)', () => {
    const [anna, ben] = [joinQueue('anna'), joinQueue('ben')];
    joinQueue('cleo');
    expect(
      release(server.etcd, ben),
      "The claim of ben is valid, although it doesn't hold the lock",
    ).toBe(true);
    expect(release(server.etcd, anna), 'The claim is valid').toBe(true);
    expectKeys(server.rawStore, ['jobs/cleo']);
  });

  it('releases only its own key, not others with the same prefix (rule 17)', () => {
    const ann = joinQueue('ann');
    joinQueue('anna');
    expect(release(server.etcd, ann), 'The claim is valid').toBe(true);
    expectKeys(server.rawStore, ['jobs/anna'], 'Only "jobs/ann" was released.');
  });

  it("doesn't release a claim that is gone (rule 17)", () => {
    const anna = joinQueue('anna');
    loseClaim('anna');
    expect(release(server.etcd, anna), "The claim's key was deleted").toBe(false);
    expect(server.store.revision, "Nothing should be written. Compared: the store's revision").toBe(
      3,
    );
  });

  it("doesn't release a later claim by the same owner (rules 15 and 17)", () => {
    const before = joinQueue('anna');
    loseClaim('anna');
    joinQueue('anna');
    expect(
      release(server.etcd, before),
      'The claim has createRevision 2, but its key was deleted and recreated at 4',
    ).toBe(false);
    expectKeys(server.rawStore, ['jobs/anna']);
  });

  it('checks the claim in whileHeld even with only reads, or no operations (rule 16)', () => {
    const anna = joinQueue('anna');
    loseClaim('anna');
    const failed = { succeeded: false };
    expect(
      whileHeld(server.etcd, anna, [get('report')]),
      "The claim's key was deleted",
    ).toMatchObject(failed);
    expect(whileHeld(server.etcd, anna, []), "The claim's key was deleted").toMatchObject(failed);
  });

  it('sends a single request for whileHeld (rule 17)', () => {
    const anna = joinQueue('anna');
    server.requests = 0;
    whileHeld(server.etcd, anna, [put('report', 'by anna')]);
    expectRequests(server, 1);
  });

  it('treats a claim as valid after its key is updated (rule 15)', () => {
    const anna = joinQueue('anna');
    server.store.put('jobs/anna', 'still here');
    expect(
      release(server.etcd, anna),
      "Rules 15 and 17: The claim's key was updated, but its createRevision is still 2",
    ).toBe(true);
  });

  it('sends a single request for release (rule 17)', () => {
    const before = joinQueue('anna');
    server.requests = 0;
    server.interleave(() => {
      loseClaim('anna');
      server.store.put('jobs/anna', 'a new session');
    });
    expect(
      release(server.etcd, before),
      "The claim's key is deleted and recreated just before your first request arrives",
    ).toBe(false);
    expectRequests(server, 1);
    expectKeys(server.rawStore, ['jobs/anna']);
  });

  it('writes nothing for an owner that has lost the lock without noticing (rules 15 and 16)', () => {
    const anna = joinQueue('anna');
    loseClaim('anna');
    joinQueue('ben');
    const late = [put('report', 'by anna')];
    expect(
      whileHeld(server.etcd, anna, late),
      "Rules 16 and 15: The claim's key was deleted",
    ).toMatchObject({ succeeded: false });
    joinQueue('anna');
    expect(
      whileHeld(server.etcd, anna, late),
      'Rule 15: The claim has createRevision 2, but its key was deleted and recreated at 5',
    ).toMatchObject({ succeeded: false });
    expect(
      server.rawStore.range('report').count,
      `Rule 16: The claim isn't valid. Compared: the number of keys named "report"`,
    ).toBe(0);
  });

  it('stops a leader that was replaced while asleep from doing any harm (rules 15 and 16)', () => {
    const anna = acquire(server.etcd, 'leader', 'anna', 7);
    const ben = acquire(server.etcd, 'leader', 'ben', 8);
    const cleo = acquire(server.etcd, 'leader', 'cleo', 9);
    whileHeld(server.etcd, anna, [put('plan', 'by anna')]);

    // Anna's lease expires while she's asleep, so etcd deletes the key attached to it.
    const deletionRevision = server.store.deleteRange('leader/anna').revision;
    expect(ben.waitFor, 'Rule 14. Compared: waitFor in the claim of ben').toMatchObject({
      key: 'leader/anna',
    });
    expect(
      server.store
        .changes(ben.waitFor?.startRevision ?? 1)
        .filter(({ kv }) => kv.key === ben.waitFor?.key),
      "Rule 14. Compared: the events that a watch on ben's waitFor receives",
    ).toMatchObject([{ type: 'DELETE', kv: { modRevision: deletionRevision } }]);
    const next = acquire(server.etcd, 'leader', 'ben', 8);
    expect(next, "Rule 13: The key of anna was deleted, so ben's is the oldest").toMatchObject({
      held: true,
      createRevision: ben.createRevision,
    });
    whileHeld(server.etcd, next, [put('plan', 'by ben')]);

    const late = whileHeld(server.etcd, anna, [put('plan', 'by anna, too late')]);
    expect(
      late.succeeded,
      'The key of anna was deleted. Compared: succeeded in the result of whileHeld',
    ).toBe(false);
    expect(release(server.etcd, anna), 'Rule 17: The key of anna was deleted').toBe(false);
    expectValue(server, 'plan', 'by ben', "Rule 16: Only ben's claim is still valid.");
    expect(cleo.waitFor?.key, 'Rule 14. Compared: waitFor.key in the claim of cleo').toBe(
      'leader/ben',
    );
    expect(
      holder(server.etcd, 'leader'),
      'Rule 13: The key of ben should be the oldest one left',
    ).toBe('ben');
  });

  it('handles the large revisions of a long-running etcd', () => {
    server = new FakeEtcd(acquire, new OldStore());
    const anna = acquire(server.etcd, 'jobs', 'anna');
    const ben = acquire(server.etcd, 'jobs', 'ben');
    expect(
      ben.waitFor?.startRevision,
      'Rule 14. Compared: waitFor.startRevision in the claim of ben',
    ).toBe(revisionOffset + 4);
    const swap = compareAndSwap(server.etcd, 'jobs/anna', anna.createRevision, 'busy');
    expect(swap, 'Rule 5: The key still has this modRevision').toEqual({
      succeeded: true,
      revision: revisionOffset + 4,
    });
    expect(
      whileHeld(server.etcd, anna, []).succeeded,
      'Rule 15: The claim is valid. Compared: succeeded in the result of whileHeld',
    ).toBe(true);
    expect(release(server.etcd, anna), 'Rule 17: The claim is valid').toBe(true);
  });

  it("runs a lock on your own txn just as on etcd's", () => {
    const { store } = server;
    const learnerEtcd = { txn: (txnRequest: TxnRequest) => txn(store, txnRequest) };
    const anna = acquire(learnerEtcd, 'jobs', 'anna');
    expect(
      acquire(learnerEtcd, 'jobs', 'ben'),
      'Rules 1 and 2: In this test, etcd runs your own txn',
    ).toMatchObject({ waitFor: { key: 'jobs/anna' } });
    expect(
      compareAndSwap(learnerEtcd, 'jobs/anna', anna.createRevision, 'busy').succeeded,
      'Rules 1 and 5: In this test, etcd runs your own txn. Compared: succeeded in the result of compareAndSwap',
    ).toBe(true);
    expect(release(learnerEtcd, anna), 'Rules 1 and 17: In this test, etcd runs your own txn').toBe(
      true,
    );
    expect(holder(learnerEtcd, 'jobs'), 'Rules 1 and 2: In this test, etcd runs your own txn').toBe(
      'ben',
    );
  });
}
