import type { Compare, RequestOp, ResponseOp, TxnRequest, TxnResponse } from 'course/kit';
import type { Draft, Message } from '../protobuf/message-types.ts';
import { cannot, refuse } from '../refusal.ts';
import { readEnd, readRange, withoutDefaults } from './read-range.ts';

const results = ['=', '>', '<', '!='] as const;
const targets = ['version', 'create', 'mod', 'value', 'lease'] as const;

/** A transaction as learners' files know it. Throws Refusal. */
export function readTransaction(request: Message<'TxnRequest'>): TxnRequest {
  return {
    compare: request.compare.map(readCompare),
    success: request.success.map(readOperation),
    failure: request.failure.map(readOperation),
  };
}

function readCompare(compare: Message<'Compare'>): Compare {
  if (compare.rangeEnd) throw cannot('compare a range of keys');
  const result = results[compare.result];
  const target = targets[compare.target];
  if (!result || !target) throw cannot('make this kind of comparison');
  return { key: compare.key, result, target, than: compare[target] } as Compare;
}

function readOperation({ range, put, deleteRange, txn }: Message<'RequestOp'>): RequestOp {
  if (range) return { op: 'range', key: range.key, ...readRange(range) };
  if (deleteRange) {
    const { key, rangeEnd, prevKv } = deleteRange;
    return { op: 'deleteRange', key, ...readEnd(key, rangeEnd), ...withoutDefaults({ prevKv }) };
  }
  if (txn) throw cannot('run nested transactions');
  if (!put) throw refuse('KeyNotFound');
  const { key, value, ignoreValue, ...options } = put;
  if (ignoreValue) throw cannot('keep the existing value in a transaction');
  return { op: 'put', key, value, ...withoutDefaults(options) };
}

/** The response to a transaction. */
export function writeTransaction(
  request: TxnRequest,
  { succeeded, responses }: TxnResponse,
): Draft<'TxnResponse'> {
  const operations = succeeded ? request.success : request.failure;
  return {
    succeeded,
    responses: responses.map((response, i) => writeResponse(operations[i]!.op, response)),
  };
}

function writeResponse(op: RequestOp['op'], response: ResponseOp): Draft<'ResponseOp'> {
  const { revision, ...others } = response;
  return { [op]: { header: { revision }, ...others } };
}
