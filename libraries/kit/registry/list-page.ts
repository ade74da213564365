import { ApiError, badRequest, expired } from '../api-error.ts';
import {
  EtcdError,
  type KeyOperations,
  type KeyValue,
  prefixEnd,
  type RangeOptions,
} from '../etcd.ts';
import type { KubernetesList } from '../kubernetes.ts';
import type { ListOptions } from '../list-watch.ts';

/** One page of a list: the key-value pairs from etcd and the list's metadata. */
export interface ListPage {
  readonly kvs: readonly KeyValue[];
  readonly metadata: KubernetesList['metadata'];
}

/**
 * Reads one page of the matching keys under `prefix`, in key order, now or at an Exact revision. A
 * continued list uses its first page's revision. `matches` is called only if there is a selector.
 * Throws ApiError 400 for an invalid `continue`, and 410 if the revision is compacted. For a
 * continued list, the 410's metadata has a new `continue` that resumes from the current state.
 * Other etcd errors propagate unchanged.
 * Upstream: apiserver pkg/storage/etcd3/store.go, GetList.
 */
export function readListPage(
  store: Pick<KeyOperations, 'range'>,
  prefix: string,
  options: ListOptions,
  matches: (kv: KeyValue) => boolean,
): ListPage {
  const token = options.continue ? decodeContinue(options.continue, prefix) : undefined;
  const exact = options.resourceVersionMatch === 'Exact' ? Number(options.resourceVersion) : 0;
  const requestedRevision = token ? Math.max(token.revision, 0) : exact;
  const startKey = token ? `${token.after}\0` : prefix;
  const { labelSelector, fieldSelector } = options;
  const isUnfiltered = !labelSelector && !fieldSelector;
  const limit = options.limit || Number.POSITIVE_INFINITY;
  // With a selector, we can't know how many keys it takes to fill a page.
  const limitOption = isUnfiltered && options.limit ? { limit } : {};
  const range = { rangeEnd: prefixEnd(prefix), revision: requestedRevision, ...limitOption };
  const response = readRange(store, startKey, range, token && expiredTokenError(token, prefix));
  const revision = requestedRevision || response.revision;
  const matching = isUnfiltered ? response.kvs : findMatches(response.kvs, matches, limit + 1);
  const kvs = matching.slice(0, limit);
  const last = kvs.at(-1);
  const continuation = last &&
    (response.more || kvs.length < matching.length) && {
      continue: encodeContinue({ revision, after: last.key }, prefix),
      ...(isUnfiltered && { remainingItemCount: response.count - kvs.length }),
    };
  return { kvs, metadata: { resourceVersion: String(revision), ...continuation } };
}

/** Returns the first `maxCount` matches, without examining the remaining keys. */
function findMatches(
  kvs: readonly KeyValue[],
  matches: (kv: KeyValue) => boolean,
  maxCount: number,
): KeyValue[] {
  const matching: KeyValue[] = [];
  for (const kv of kvs) {
    if (matching.length === maxCount) break;
    if (matches(kv)) matching.push(kv);
  }
  return matching;
}

function readRange(
  store: Pick<KeyOperations, 'range'>,
  startKey: string,
  options: RangeOptions,
  compactedError = expired('The resourceVersion for the provided list is too old.'),
) {
  try {
    return store.range(startKey, options);
  } catch (error) {
    if (!(error instanceof EtcdError && error.code === 'Compacted')) throw error;
    throw compactedError;
  }
}

/** Upstream: apiserver pkg/storage/etcd3/errors.go, handleCompactedErrorForPaging. */
function expiredTokenError({ after }: ContinueToken, prefix: string): ApiError {
  const { status } = expired(
    'The revision that this list started at is too old. Start over without `continue`, or resume with the `continue` token in this response. If you resume, objects that have changed since may be missing or appear twice.',
  );
  const metadata = { continue: encodeContinue({ revision: latestRevision, after }, prefix) };
  return new ApiError({ ...status, metadata });
}

/** The revision that tells a continued list to use the latest state. */
const latestRevision = -1;

/** Where a list resumes: after the key `after`, at `revision`. */
interface ContinueToken {
  readonly revision: number;
  readonly after: string;
}

/** The token stores the key without the list's prefix, so a forged token can't read outside the list. */
function encodeContinue({ revision, after }: ContinueToken, prefix: string): string {
  return JSON.stringify({ revision, after: after.slice(prefix.length) });
}

function decodeContinue(text: string, prefix: string): ContinueToken {
  try {
    const { revision, after } = JSON.parse(text);
    if (isRevision(revision) && typeof after === 'string')
      return { revision, after: prefix + after };
  } catch {
    // The token isn't JSON, or isn't an object.
  }
  throw badRequest('continue key is not valid');
}

function isRevision(value: unknown): boolean {
  return Number.isSafeInteger(value) && ((value as number) > 0 || value === latestRevision);
}
