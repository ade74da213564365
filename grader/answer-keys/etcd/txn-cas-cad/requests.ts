import { type Compare, fromKey, type RequestOp, type TxnRequest } from 'course/kit';
import type { FakeEtcd } from './fake-etcd.ts';

export const allFromKey = { rangeEnd: fromKey };

/** Builds a request in which omitted lists are empty. */
export function request(fields: Partial<TxnRequest>): TxnRequest {
  return { compare: [], success: [], failure: [], ...fields };
}

export const put = (key: string, value = 'x'): RequestOp => ({ op: 'put', key, value });
export const get = (key: string): RequestOp => ({ op: 'range', key });
export const del = (key: string): RequestOp => ({ op: 'deleteRange', key });

/** Conditions that hold if the key doesn't exist, or does. */
export const absent = (key: string): Compare => ({ key, target: 'create', result: '=', than: 0 });
export const present = (key: string): Compare => ({ key, target: 'create', result: '>', than: 0 });

export function listKeys(store: FakeEtcd['store']): string[] {
  return store.range('\0', allFromKey).kvs.map(({ key }) => key);
}
