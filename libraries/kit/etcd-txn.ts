import { compareBytes } from './bytes.ts';
import {
  type Compare,
  EtcdError,
  type KeyOperations,
  type KeyRange,
  type KeyValue,
  type MultiVersionStore,
  type RequestOp,
  type ResponseOp,
  type TxnRequest,
} from './etcd.ts';

const maxOps = 128;

/**
 * Reports whether a condition holds for its key's current state. `kv` is absent if the key doesn't exist.
 * Upstream: etcd 3.4, etcdserver/apply.go, applyCompare and compareKV.
 */
export function conditionHolds(compare: Compare, kv?: KeyValue): boolean {
  if (compare.target === 'value')
    return kv !== undefined && satisfies(compareBytes(kv.value, compare.than), compare.result);
  return satisfies(getTargetValue(compare.target, kv) - compare.than, compare.result);
}

function satisfies(difference: number, result: Compare['result']): boolean {
  switch (result) {
    case '=':
      return difference === 0;
    case '!=':
      return difference !== 0;
    case '<':
      return difference < 0;
    case '>':
      return difference > 0;
  }
}

function getTargetValue(target: Exclude<Compare['target'], 'value'>, kv?: KeyValue): number {
  if (!kv) return 0;
  switch (target) {
    case 'version':
      return kv.version;
    case 'create':
      return kv.createRevision;
    case 'mod':
      return kv.modRevision;
    case 'lease':
      return kv.lease;
  }
}

/**
 * Runs the checks on a transaction that don't need the store. It checks both branches, since either one might run. Throws
 * EtcdError `TooManyOps`, `EmptyKey` or `DuplicateKey`.
 * Upstream: etcd 3.4, etcdserver/api/v3rpc/key.go, checkTxnRequest and checkIntervals.
 */
export function checkTxnRequest({ compare, success, failure }: TxnRequest): void {
  const maxLength = Math.max(compare.length, success.length, failure.length);
  if (maxLength > maxOps) throw new EtcdError('TooManyOps');
  const all = [...compare, ...success, ...failure];
  if (all.some(({ key }) => key === '')) throw new EtcdError('EmptyKey');
  if (writesTwice(success) || writesTwice(failure)) throw new EtcdError('DuplicateKey');
}

/** Reports whether a key is put twice, or both put and deleted. Deleting twice is fine: the second is a no-op. */
function writesTwice(operations: readonly RequestOp[]): boolean {
  const puts = operations.filter(({ op }) => op === 'put').map(({ key }) => key);
  const deletions = operations.filter((operation) => operation.op === 'deleteRange');
  const isDeleted = (key: string) => deletions.some((range) => covers(range, key));
  return new Set(puts).size < puts.length || puts.some(isDeleted);
}

/** Like etcd, doesn't treat `fromKey` specially. It sorts before every key, so such a range covers nothing. */
function covers({ key: first, rangeEnd }: { key: string } & KeyRange, key: string): boolean {
  if (rangeEnd === undefined) return key === first;
  return compareBytes(first, key) <= 0 && compareBytes(key, rangeEnd) < 0;
}

/** Rejects operations that read at a future or compacted revision. Throws EtcdError `FutureRev` or `Compacted`. */
export function checkRevisions(
  store: Pick<MultiVersionStore, 'revision' | 'compactRevision'>,
  operations: readonly RequestOp[],
): void {
  for (const operation of operations) {
    if (operation.op !== 'range' || !operation.revision) continue;
    if (operation.revision > store.revision) throw new EtcdError('FutureRev');
    if (operation.revision < store.compactRevision) throw new EtcdError('Compacted');
  }
}

/** Runs one operation of a transaction against a store or an open write, and returns its response. */
export function runOperation(on: KeyOperations, operation: RequestOp): ResponseOp {
  switch (operation.op) {
    case 'put':
      return on.put(operation.key, operation.value, operation);
    case 'range':
      return on.range(operation.key, operation);
    case 'deleteRange':
      return on.deleteRange(operation.key, operation);
  }
}
