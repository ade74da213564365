import type { DeleteRangeOptions, PutOptions } from 'course/kit';

/** A call to a lessor: the method name followed by its arguments. */
export type LessorCall =
  | readonly ['grant', id: number, ttl: number, now: number]
  | readonly ['keepAlive', id: number, now: number]
  | readonly ['timeToLive', id: number, now: number]
  | readonly ['revoke', id: number]
  | readonly ['has', id: number]
  | readonly ['attach', key: string, id: number]
  | readonly ['detach', key: string]
  | readonly ['leaseOf', key: string]
  | readonly ['leases']
  | readonly ['expired', now: number]
  | readonly ['promote', now: number, extend: number]
  | readonly ['demote'];

/** A change that can be applied to a leased store directly or inside a write transaction. */
export type Change =
  | readonly ['put', key: string, value: string, options: PutOptions]
  | readonly ['deleteRange', key: string, options: DeleteRangeOptions];

/**
 * One step in a history of puts and revokes: a change to the leased store, a lessor call, or a
 * write transaction.
 */
export type StoreCall =
  | Change
  | readonly ['revoke', id: number]
  | readonly ['grant', id: number, ttl: number, now: number]
  | readonly ['write', changes: readonly Change[]];

type Call = LessorCall | StoreCall;

/**
 * Formats the result of a delete, such as `deleted 2`, followed by the keys in `prevKvs` if there
 * are any.
 */
export function formatDeletion(deleted: number, prevKeys: readonly string[] | undefined): string {
  const prevKvs = prevKeys && `, prevKvs of ${[...prevKeys].sort().join(', ') || 'none'}`;
  return `deleted ${deleted}${prevKvs ?? ''}`;
}

/** Formats a call as it would appear in source code. */
export function formatCall(call: Call): string {
  if (call[0] === 'write') return `write { ${call[1].map(formatCall).join('; ')} }`;
  const [name, ...args] = call;
  return `${name}(${args.map((arg) => JSON.stringify(arg)).join(', ')})`;
}
