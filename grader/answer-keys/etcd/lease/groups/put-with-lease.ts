import { fromKey } from 'course/kit';
import { expect, it } from 'vitest';
import { batch, copyBack } from '#suite';
import { expectRefused } from '../expectations.ts';
import { makeLeasedStore } from './make-parts.ts';

export function checkPut(): void {
  it('a put attaches its key to the lease that it names (rule 14)', () => {
    const { leased, lessor, store } = makeLeasedStore();
    expect(leased.put('a', 'x', { lease: 7 }), 'rule 14').toEqual({ revision: 2 });
    expect(lessor.leaseOf('a'), 'leaseOf("a") after a put with lease 7, rule 14').toBe(7);
    expect(store.range('a').kvs, 'What the store has, rule 14').toMatchObject([
      { value: 'x', lease: 7 },
    ]);
  });

  it('a put that names another lease moves the key (rule 14)', () => {
    const { leased, lessor, store } = makeLeasedStore();
    lessor.grant(8, 10, 0);
    leased.put('a', 'x', { lease: 7 });
    leased.put('a', 'y', { lease: 8 });
    expect(lessor.leaseOf('a'), 'leaseOf("a") after a put with lease 8, rule 14').toBe(8);
    lessor.revoke(7);
    expect(store.range('a').kvs, 'What is left after revoke(7)').toMatchObject([{ lease: 8 }]);
  });

  it('a put that names no lease takes the key off its lease (rule 14)', () => {
    const { leased, lessor, store } = makeLeasedStore();
    for (const key of ['a', 'b']) leased.put(key, 'x', { lease: 7 });
    leased.put('a', 'y');
    leased.put('b', 'y', { lease: 0 });
    expect(lessor.leaseOf('a'), 'leaseOf("a") after a put without a lease, rule 14').toBe(0);
    expect(lessor.leaseOf('b'), 'leaseOf("b") after a put with lease 0, rule 14').toBe(0);
    lessor.revoke(7);
    expect(store.range('a', { rangeEnd: fromKey }).count, 'Keys left after revoke(7)').toBe(2);
  });

  it('with ignoreLease, the key keeps its lease (rule 15)', () => {
    const { leased, lessor, store } = makeLeasedStore();
    leased.put('a', 'x', { lease: 7 });
    leased.put('a', 'y', { ignoreLease: true });
    expect(lessor.leaseOf('a'), 'leaseOf("a") after a put with ignoreLease, rule 15').toBe(7);
    expect(store.range('a').kvs, 'What the store has, rule 15').toMatchObject([
      { value: 'y', lease: 7 },
    ]);
  });

  it('with ignoreLease, a key without a lease stays without one (rule 15)', () => {
    const { leased, lessor } = makeLeasedStore();
    leased.put('a', 'x');
    leased.put('a', 'y', { ignoreLease: true, lease: 0 });
    expect(lessor.leaseOf('a'), 'leaseOf("a"), rule 15').toBe(0);
  });

  it('ignoreLease: false means the same as no ignoreLease (rule 14)', () => {
    const { leased, lessor } = makeLeasedStore();
    leased.put('a', 'x', { lease: 7 });
    leased.put('a', 'y', { ignoreLease: false });
    expect(lessor.leaseOf('a'), 'leaseOf("a") after a put without a lease, rule 14').toBe(0);
  });

  it('a put of the same value and lease is a put like any other (rule 14)', () => {
    const { leased } = makeLeasedStore();
    leased.put('a', 'x', { lease: 7 });
    const again = leased.put('a', 'x', { lease: 7 });
    expect(again, 'What the store gives for the second put').toEqual({ revision: 3 });
  });

  it('a put with a lease that does not exist is refused, and nothing changes (rule 16)', () => {
    const { leased, lessor, store } = makeLeasedStore();
    leased.put('a', 'x', { lease: 7 });
    const put = () => leased.put('a', 'y', { lease: 9 });
    expectRefused(put, 'LeaseNotFound', 'A put with lease 9, which was never granted,');
    expect(lessor.leaseOf('a'), 'leaseOf("a") after the refused put').toBe(7);
    expect(store.revision, 'The revision of the store after the refused put').toBe(2);
  });

  it('a put with a lease that was revoked is refused, and nothing changes (rule 16)', () => {
    const { leased, lessor, store } = makeLeasedStore();
    leased.put('a', 'x', { lease: 7 });
    lessor.revoke(7);
    const put = () => leased.put('a', 'y', { lease: 7 });
    expectRefused(put, 'LeaseNotFound', 'A put with lease 7, which was revoked,');
    expect(store.revision, 'The revision of the store after the refused put, rule 16').toBe(3);
  });

  it('an empty value is a value, and a lease can have a long id (rules 14 and 15)', () => {
    const { leased, lessor } = makeLeasedStore();
    const id = 7_587_000_000_000_001;
    lessor.grant(id, 10, 0);
    leased.put('a', '', { lease: id });
    leased.put('a', '', { ignoreLease: true });
    expect(lessor.leaseOf('a'), `leaseOf("a") after a put with lease ${id}, rule 15`).toBe(id);
  });

  it('ignoreLease needs a key that exists (rule 16)', () => {
    const { leased, store } = makeLeasedStore();
    leased.put('a', 'x', { lease: 7 });
    leased.deleteRange('a');
    leased.put('a-2', 'x', { lease: 7 });
    for (const key of ['a', 'b'])
      expectRefused(
        () => leased.put(key, 'y', { ignoreLease: true }),
        'KeyNotFound',
        `A put of "${key}", which does not exist, with ignoreLease`,
      );
    expect(store.revision, 'The revision of the store after the refused puts').toBe(4);
  });

  it('if there are two reasons to refuse, the first one counts (rule 16)', () => {
    const { leased, store } = makeLeasedStore();
    const expectError = (code: 'EmptyKey' | 'LeaseProvided', key: string, options: object) =>
      expectRefused(
        () => leased.put(key, 'x', options),
        code,
        `A put of "${key}" with ${JSON.stringify(options)}`,
      );
    expectError('EmptyKey', '', { lease: 9 });
    expectError('EmptyKey', '', { lease: 7, ignoreLease: true });
    expectError('LeaseProvided', 'a', { lease: 9, ignoreLease: true });
    expect(store.revision, 'The revision of the store after the refused puts').toBe(1);
  });

  it('ignoreLease together with a lease is refused, also if the key has this lease (rule 16)', () => {
    const { leased } = makeLeasedStore();
    leased.put('a', 'x', { lease: 7 });
    const put = () => leased.put('a', 'y', { lease: 7, ignoreLease: true });
    expectRefused(put, 'LeaseProvided', 'A put with lease 7 and ignoreLease');
  });

  it('a put with ignoreLease gives prevKv only if the caller asks for it', () => {
    const { leased } = makeLeasedStore();
    leased.put('a', 'x', { lease: 7 });
    expect(leased.put('a', 'y', { ignoreLease: true }), 'It was not asked for').toEqual({
      revision: 3,
    });
    expect(
      leased.put('a', 'z', { ignoreLease: true, prevKv: true }).prevKv,
      'It was asked for',
    ).toMatchObject({ value: 'y', lease: 7 });
  });

  it('a key can be put on a lease that has run out, until it is revoked (rules 10 and 14)', () => {
    const { leased, lessor } = makeLeasedStore();
    lessor.expired(10_000);
    leased.put('a', 'x', { lease: 7 });
    expect(lessor.leaseOf('a'), 'Lease 7 has run out, but it exists').toBe(7);
  });

  it('prevKv comes only if the caller asks for it', () => {
    const { leased } = makeLeasedStore();
    expect(leased.put('a', 'x', { lease: 7, prevKv: true }), 'There was no "a"').toEqual({
      revision: 2,
    });
    expect(leased.put('a', 'y', { prevKv: true }), 'It was asked for').toMatchObject({
      revision: 3,
      prevKv: { value: 'x', lease: 7 },
    });
    expect(leased.put('a', 'z'), 'It was not asked for').toEqual({ revision: 4 });
  });
}

export function checkDelete(): void {
  it('the keys that deleteRange deletes have no lease after that (rule 17)', () => {
    const { leased, lessor, store } = makeLeasedStore();
    for (const key of ['a', 'b', 'c']) leased.put(key, 'x', { lease: 7 });
    expect(leased.deleteRange('a', { rangeEnd: 'c' }), 'a and b are deleted').toEqual({
      revision: 5,
      deleted: 2,
    });
    expect(lessor.timeToLive(7, 0).keys, 'Keys of lease 7, rule 17').toEqual(['c']);
    store.put('a', 'a new key');
    lessor.revoke(7);
    expect(store.range('a').count, 'Is the new "a" in the store? It has no lease').toBe(1);
  });

  it('a deletion of one key takes only this key off its lease (rule 17)', () => {
    const { leased, lessor } = makeLeasedStore();
    for (const key of ['a', 'ab']) leased.put(key, 'x', { lease: 7 });
    expect(leased.deleteRange('a', { prevKv: false }), 'prevKvs were not asked for').toEqual({
      revision: 4,
      deleted: 1,
    });
    expect(lessor.timeToLive(7, 0).keys, 'Keys of lease 7, rule 17').toEqual(['ab']);
  });

  it('deleted keys leave their leases also if the caller asks for prevKvs (rule 17)', () => {
    const { leased, lessor } = makeLeasedStore();
    lessor.grant(8, 10, 0);
    leased.put('a', 'x', { lease: 7 });
    leased.put('b', 'x');
    leased.put('c', 'x', { lease: 8 });
    leased.deleteRange('a', { rangeEnd: 'z', prevKv: true });
    expect([lessor.leaseOf('a'), lessor.leaseOf('c')], 'leaseOf "a" and "c", rule 17').toEqual([
      0, 0,
    ]);
  });

  it('a range of many keys leaves its lease as a whole (rule 17)', () => {
    const { leased, lessor } = makeLeasedStore();
    const keys = Array.from({ length: 300 }, (_, number) => `key ${number}`);
    batch(
      leased,
      keys.map((key) => ['put', key, 'x', { lease: 7 }]),
    );
    expect(lessor.timeToLive(7, 0).keys.length, 'Keys of lease 7 after 300 puts, rule 4').toBe(300);
    leased.deleteRange('k', { rangeEnd: fromKey });
    const left = lessor.timeToLive(7, 0).keys.length;
    expect(left, 'Keys of lease 7 after the deletion of all 300, rule 17').toBe(0);
  });

  it('prevKvs come only if the caller asks for them', () => {
    const { leased } = makeLeasedStore();
    leased.put('a', 'x', { lease: 7 });
    const all = { rangeEnd: fromKey, prevKv: true };
    expect(leased.deleteRange('a', all), 'They were asked for').toMatchObject({
      revision: 3,
      deleted: 1,
      prevKvs: [{ key: 'a', value: 'x', lease: 7 }],
    });
    expect(leased.deleteRange('a', all), 'Nothing is left to delete').toEqual({
      revision: 3,
      deleted: 0,
      prevKvs: [],
    });
  });

  it('the options of a call stay as they are', () => {
    const { leased } = makeLeasedStore();
    leased.put('a', 'x', { lease: 7 });
    const put = copyBack([leased, 'put'], 'a', 'y', { ignoreLease: true });
    expect(put.args[2], 'The options of put after the call').toEqual({ ignoreLease: true });
    const deletion = copyBack([leased, 'deleteRange'], 'a', { rangeEnd: 'c' });
    expect(deletion.args[1], 'The options of deleteRange').toEqual({ rangeEnd: 'c' });
  });
}

export function checkWrite(): void {
  it('a write of several changes follows the same rules (rules 14 and 17)', () => {
    const { leased, lessor, store } = makeLeasedStore();
    leased.put('a', 'x', { lease: 7 });
    const txn = leased.write();
    txn.put('b', 'x', { lease: 7 });
    txn.deleteRange('a');
    txn.put('c', 'x', { lease: 7 });
    txn.deleteRange('c');
    expectRefused(() => txn.put('b', 'y', { lease: 9 }), 'LeaseNotFound', 'A put with lease 9');
    expect(txn.end(), 'The rest of the write goes on').toBe(3);
    expect(lessor.timeToLive(7, 0).keys, 'Keys of lease 7').toEqual(['b']);
    expect(store.range('b').kvs, 'What the store has').toMatchObject([{ value: 'x', lease: 7 }]);
  });

  it('in a write, ignoreLease finds a key that the write has just made (rule 15)', () => {
    const { leased, lessor } = makeLeasedStore();
    const txn = leased.write();
    txn.put('a', 'x', { lease: 7 });
    txn.put('a', 'y', { ignoreLease: true });
    txn.end();
    expect(lessor.leaseOf('a'), 'leaseOf("a"), rule 15').toBe(7);
  });

  it('in a write, ignoreLease sees what the write has already changed (rule 15)', () => {
    const { leased, lessor, store } = makeLeasedStore();
    for (const key of ['a', 'b']) leased.put(key, 'x', { lease: 7 });
    const txn = leased.write();
    txn.put('a', 'y');
    txn.put('a', 'z', { ignoreLease: true });
    txn.deleteRange('b');
    const put = () => txn.put('b', 'y', { ignoreLease: true });
    expectRefused(put, 'KeyNotFound', 'ignoreLease for a key that the write has deleted');
    txn.end();
    expect(lessor.timeToLive(7, 0).keys, 'Keys of lease 7, rule 15').toEqual([]);
    expect(store.range('a').kvs, 'What the store has').toMatchObject([{ value: 'z', lease: 0 }]);
  });
}
