import type { Compare, RequestOp, ResponseOp, TxnRequest, TxnResponse } from 'course/kit';
import type { Message, MessageInit } from '../protobuf/message-types.ts';
import { toRpcError, unsupportedError } from '../rpc-error.ts';
import { toRangeEnd, toRangeOptions, withoutDefaults } from './range-options.ts';

const results = ['=', '>', '<', '!='] as const;
const targets = ['version', 'create', 'mod', 'value', 'lease'] as const;

/** Converts a gRPC transaction to the form that learners' code uses. Throws RpcError. */
export function toTxnRequest(request: Message<'TxnRequest'>): TxnRequest {
  return {
    compare: request.compare.map(toCompare),
    success: request.success.map(toRequestOp),
    failure: request.failure.map(toRequestOp),
  };
}

function toCompare(compare: Message<'Compare'>): Compare {
  if (compare.rangeEnd) throw unsupportedError('compare a range of keys');
  const result = results[compare.result];
  const target = targets[compare.target];
  if (!result || !target) throw unsupportedError('make this kind of comparison');
  return { key: compare.key, result, target, than: compare[target] } as Compare;
}

function toRequestOp({ range, put, deleteRange, txn }: Message<'RequestOp'>): RequestOp {
  if (range) return { op: 'range', key: range.key, ...toRangeOptions(range) };
  if (deleteRange) {
    const { key, rangeEnd, prevKv } = deleteRange;
    return { op: 'deleteRange', key, ...toRangeEnd(key, rangeEnd), ...withoutDefaults({ prevKv }) };
  }
  if (txn) throw unsupportedError('run nested transactions');
  if (!put) throw toRpcError('KeyNotFound');
  const { key, value, ignoreValue, ...options } = put;
  if (ignoreValue) throw unsupportedError('keep the existing value in a transaction');
  return { op: 'put', key, value, ...withoutDefaults(options) };
}

/** Converts a transaction's result to its gRPC response. */
export function toTxnMessage(
  request: TxnRequest,
  { succeeded, responses }: TxnResponse,
): MessageInit<'TxnResponse'> {
  const operations = succeeded ? request.success : request.failure;
  return {
    succeeded,
    responses: responses.map((response, i) => toResponseOpMessage(operations[i]!.op, response)),
  };
}

function toResponseOpMessage(op: RequestOp['op'], response: ResponseOp): MessageInit<'ResponseOp'> {
  const { revision, ...others } = response;
  return { [op]: { header: { revision }, ...others } };
}
