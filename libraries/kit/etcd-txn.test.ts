import { describe, expect, it } from 'vitest';
import {
  type Compare,
  type EtcdError,
  fromKey,
  type KeyValue,
  type RequestOp,
  type TxnRequest,
} from './etcd.ts';
import { checkRevisions, checkTxnRequest, conditionHolds } from './etcd-txn.ts';

describe('conditionHolds', () => {
  const numbers = { createRevision: 30, modRevision: 70, version: 20, lease: 50 };
  const kv: KeyValue = { key: 'a', value: 'm', ...numbers };
  /** Returns the operators among = != > < for which the condition holds. */
  const trueOperators = (target: Compare['target'], than: number | string, current?: KeyValue) =>
    (['=', '!=', '>', '<'] as const)
      .filter((result) => conditionHolds({ key: 'a', target, result, than } as Compare, current))
      .join(' ');

  it.each([
    ['version', 20],
    ['create', 30],
    ['mod', 70],
    ['lease', 50],
  ] as const)('compares %s numerically', (target, actual) => {
    expect(trueOperators(target, actual, kv)).toBe('=');
    expect(trueOperators(target, actual - 1, kv)).toBe('!= >');
    expect(trueOperators(target, actual + 1, kv)).toBe('!= <');
    expect(trueOperators(target, 0)).toBe('=');
    expect(trueOperators(target, 1)).toBe('!= <');
  });

  it('compares values in byte order', () => {
    expect(trueOperators('value', '10', { ...kv, value: '10' })).toBe('=');
    expect(trueOperators('value', '9', { ...kv, value: '10' })).toBe('!= <');
    expect(trueOperators('value', 'Ａ', { ...kv, value: '😀' })).toBe('!= >');
  });

  it('fails every value comparison for a missing key, but not for an empty value', () => {
    expect(trueOperators('value', '')).toBe('');
    expect(trueOperators('value', 'x')).toBe('');
    expect(trueOperators('value', '', { ...kv, value: '' })).toBe('=');
  });
});

const request = (parts: Partial<TxnRequest>): TxnRequest => ({
  compare: [],
  success: [],
  failure: [],
  ...parts,
});
const put = (key: string): RequestOp => ({ op: 'put', key, value: 'x' });
const get = (key: string): RequestOp => ({ op: 'range', key });
const del = (key: string, rangeEnd?: string): RequestOp => ({ op: 'deleteRange', key, rangeEnd });
const absent = (key: string): Compare => ({ key, target: 'create', result: '=', than: 0 });

/** Returns the error code that `check` throws, or `accepted`. */
function errorCodeOf(check: () => void): string {
  try {
    check();
    return 'accepted';
  } catch (error) {
    return (error as EtcdError).code;
  }
}

describe('checkTxnRequest', () => {
  /** Checks the operations in each branch and expects the same result for both. */
  const checkBranches = (...operations: RequestOp[]) => {
    const code = errorCodeOf(() => checkTxnRequest(request({ success: operations })));
    expect(errorCodeOf(() => checkTxnRequest(request({ failure: operations })))).toBe(code);
    return code;
  };

  it('rejects an empty key', () => {
    expect(checkBranches(put(''))).toBe('EmptyKey');
    expect(checkBranches(put('a'), get(''))).toBe('EmptyKey');
    expect(checkBranches(del('', fromKey))).toBe('EmptyKey');
    const compare = [absent('a'), absent('')];
    expect(errorCodeOf(() => checkTxnRequest(request({ compare })))).toBe('EmptyKey');
  });

  it('rejects a branch that writes a key twice', () => {
    expect(checkBranches(put('a'), put('b'), put('a'))).toBe('DuplicateKey');
    expect(checkBranches(put('a'), del('a'))).toBe('DuplicateKey');
    expect(checkBranches(del('a'), put('a'))).toBe('DuplicateKey');
    expect(checkBranches(put('b'), del('a', 'c'))).toBe('DuplicateKey');
    expect(checkBranches(del('z', '😀'), put('Ａ'))).toBe('DuplicateKey');
  });

  it('accepts a branch that writes each key once', () => {
    expect(checkBranches(del('a', 'c'), put('c'), put('A'))).toBe('accepted');
    expect(checkBranches(del('a'), put('a/'), put('ab'))).toBe('accepted');
    expect(checkBranches(del('z', 'Ａ'), put('😀'))).toBe('accepted');
    expect(checkBranches(del('a'), del('a'), del('a', 'c'))).toBe('accepted');
    expect(checkBranches(get('a'), put('a'), get('a'))).toBe('accepted');
    const both = request({ success: [put('a')], failure: [put('a')] });
    expect(errorCodeOf(() => checkTxnRequest(both))).toBe('accepted');
  });

  it('accepts at most 128 entries in each list', () => {
    const many = (count: number) => Array.from({ length: count }, (_, i) => `k${i}`);
    const lists = (count: number) => ({
      compare: many(count).map(absent),
      success: many(count).map(put),
      failure: many(count).map(put),
    });
    expect(errorCodeOf(() => checkTxnRequest(lists(128)))).toBe('accepted');
    for (const list of ['compare', 'success', 'failure'] as const) {
      const tooLong = request({ [list]: lists(129)[list] });
      expect(
        errorCodeOf(() => checkTxnRequest(tooLong)),
        list,
      ).toBe('TooManyOps');
    }
  });
});

it('checkRevisions rejects a read at a compacted or future revision', () => {
  const store = { revision: 9, compactRevision: 5 };
  const checkAt = (revision?: number) =>
    errorCodeOf(() => checkRevisions(store, [put('a'), { op: 'range', key: 'a', revision }]));
  expect([undefined, 0, 5, 9].map(checkAt)).toEqual(Array(4).fill('accepted'));
  expect([4, 10].map(checkAt)).toEqual(['Compacted', 'FutureRev']);
});
