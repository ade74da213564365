import type { DeleteRangeOptions, PutOptions, RangeOptions } from 'course/kit';

/** A call to the store: the method name followed by its arguments. */
export type Operation =
  | readonly ['put', string, string, PutOptions?]
  | readonly ['deleteRange', string, DeleteRangeOptions?]
  | readonly ['range', string, RangeOptions?]
  | readonly ['compact', number]
  | readonly ['changes', number];

/** Describes call `i` and the calls before it, for a failure message. */
export function describeOperation(operations: readonly Operation[], i: number): string {
  const call = formatOperation(operations[i]!);
  if (i === 0) return `${call} on an empty store`;
  return `${call} after these calls: ${formatOperations(operations.slice(0, i))}`;
}

export function formatOperations(operations: readonly Operation[]): string {
  return operations.map(formatOperation).join('; ');
}

function formatOperation([name, ...args]: Operation): string {
  return `${name}(${args.map((arg) => JSON.stringify(arg)).join(', ')})`;
}
