import type { DeleteRangeOptions, PutOptions, TxnRequest } from 'course/kit';

/** Put options, including one that a learner's store doesn't support. */
export interface FullPutOptions extends PutOptions {
  /** Keeps the key's current value. The value in the request must be empty. */
  readonly ignoreValue?: boolean;
}

/**
 * A write as it's stored in the log, as JSON. The arguments are named because JSON turns an
 * undefined array element into `null`.
 */
export type Write =
  | { readonly call: 'put'; readonly key: string; readonly value: string; options?: FullPutOptions }
  | { readonly call: 'deleteRange'; readonly key: string; options?: DeleteRangeOptions }
  | { readonly call: 'txn'; readonly request: TxnRequest }
  | { readonly call: 'compact'; readonly revision: number }
  | { readonly call: 'grant'; readonly lease: number; readonly ttl: number }
  | { readonly call: 'revoke'; readonly lease: number };
