import type { DeleteRangeOptions, PutOptions, RangeOptions } from 'course/kit';

/** A call to the store: the method name followed by its arguments. */
export type Operation =
  | readonly ['put', string, string, PutOptions?]
  | readonly ['deleteRange', string, DeleteRangeOptions?]
  | readonly ['range', string, RangeOptions?]
  | readonly ['compact', number]
  | readonly ['changes', number];

export function formatOperation([name, ...args]: Operation): string {
  return `${name}(${args.map((arg) => JSON.stringify(arg)).join(', ')})`;
}
