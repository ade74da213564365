import {
  ApiError,
  apiResources,
  badRequest,
  EtcdServer,
  type KubernetesObject,
  type ObjectMatcher,
  type RangeOptions,
  type RangeResponse,
  type ResourceStrategy,
  SelectorSyntaxError,
  type TxnRequest,
  type TxnResponse,
  type Unstructured,
  type WatchOptions,
  type WatchResponse,
} from 'course/kit';
import { expect } from 'vitest';
import { matches, parseSelector } from '#reference/apiserver/label-selectors';
import { MvccStore } from '#reference/etcd/mvcc-store';
import { txn } from '#reference/etcd/txn-cas-cad';
import { WatchHub } from '#reference/etcd/watch';

/**
 * More requests than any test needs. This turns an endless retry loop into a clear error instead of
 * a timeout.
 */
const maxRequests = 120;

/**
 * A correct etcd with hooks that simulate other clients, which can act just before a transaction or
 * just after a response.
 */
export class TestEtcd extends EtcdServer {
  readonly #beforeTxn: (() => unknown)[] = [];
  readonly #afterResponse: (() => unknown)[] = [];
  cancelled = 0;
  /** Whether the most recent watch requested prevKv. */
  givesPrevKv = false;
  /** The arguments of the most recent watch. */
  lastWatch: readonly [key: string, options: WatchOptions | undefined] | undefined;
  #requests = 0;
  /** The conditions of the last transaction, if it failed. */
  #failedConditions: TxnRequest['compare'] | undefined;
  #nextError: Error | undefined;
  #log: string[] | undefined;

  constructor() {
    const store = new MvccStore();
    super({ store, watches: new WatchHub(store), txn });
  }

  /** Queues callbacks, one to run just before each upcoming transaction. */
  beforeNextTxn(...callbacks: (() => unknown)[]): void {
    this.#beforeTxn.push(...callbacks);
  }

  /** Queues callbacks, one to run just after each upcoming range, transaction or drain. */
  afterNextResponse(...callbacks: (() => unknown)[]): void {
    this.#afterResponse.push(...callbacks);
  }

  get revision(): number {
    return this.range('x').revision;
  }

  override range(key: string, options?: RangeOptions): RangeResponse {
    this.#onRequest();
    const response = super.range(key, options);
    const [kv] = response.kvs;
    this.#log?.push(
      `your code called store.range(...) -> ${kv ? `version ${kv.modRevision}` : 'no key'}`,
    );
    this.#runOtherClient(this.#afterResponse.shift());
    return response;
  }

  override watch(key: string, options?: WatchOptions): number {
    this.givesPrevKv = options?.prevKv === true;
    this.lastWatch = [key, options];
    return super.watch(key, options);
  }

  override drain(watchId: number): readonly WatchResponse[] {
    const response = super.drain(watchId);
    this.#afterResponse.shift()?.();
    return response;
  }

  override txn(request: TxnRequest): TxnResponse {
    this.#onRequest();
    this.#runOtherClient(this.#beforeTxn.shift());
    const response = super.txn(request);
    const conditions = request.compare?.map((each) => `${each.target} ${each.result} ${each.than}`);
    this.#log?.push(
      `your code called store.txn(${conditions?.length ? `if ${conditions.join(' and ')}` : '...'}) -> succeeded: ${response.succeeded}`,
    );
    this.#failedConditions = response.succeeded ? undefined : request.compare;
    this.#runOtherClient(this.#afterResponse.shift());
    return response;
  }

  /** Describes each range and transaction in `log`, until it's called without one. */
  logRequests(log?: string[]): void {
    this.#log = log;
  }

  #runOtherClient(callback?: () => unknown): void {
    if (!callback) return;
    const log = this.#log;
    this.#log = undefined;
    callback();
    this.#log = log;
    log?.push(`meanwhile another client writes, at revision ${super.range('x').revision}`);
  }

  /** Makes the next range or transaction throw this error. */
  failNextRequest(error: Error): void {
    this.#nextError = error;
  }

  #onRequest(): void {
    const error = this.#nextError;
    this.#nextError = undefined;
    if (error) throw error;
    this.#requests += 1;
    if (this.#requests > maxRequests)
      throw new Error(
        `etcd has received ${maxRequests} requests and your code is still looping. ${this.#explainLoop()}`,
      );
  }

  #explainLoop(): string {
    const [condition] = this.#failedConditions ?? [];
    if (!condition) return 'Exit the loop once a transaction succeeds, rule 6';
    const rules =
      condition.target === 'mod' && condition.result === '=' ? 'rules 6 and 2' : 'rule 2';
    return `Your transaction fails on the condition ${JSON.stringify(condition)}. It must compare 'mod' with the revision you read most recently, ${rules}`;
  }

  override cancel(watchId: number): void {
    this.cancelled += 1;
    super.cancel(watchId);
  }
}

export const deployments: ResourceStrategy = { resource: apiResources.deployments };
export const nodes: ResourceStrategy = { resource: apiResources.nodes };
/** The strategy for Pods, whose grace period is 30 seconds unless the client requests another. */
export const pods: ResourceStrategy = {
  resource: apiResources.pods,
  gracePeriodSeconds: (_pod, requested) => requested ?? 30,
};

/** Builds an object named `web`. */
export function web(replicas = 1, metadata: object = {}): Unstructured {
  return { metadata: { name: 'web', ...metadata }, spec: { replicas } };
}

/** Builds an object with only a name, and optional labels and namespace. */
export function named(name: string, labels?: Record<string, string>, namespace?: string) {
  return { metadata: { name, ...(namespace && { namespace }), ...(labels && { labels }) } };
}

/** The etcd key of the Deployment `web`. */
export const webKey = '/registry/deployments/default/web';

/**
 * Matches an object against selector strings. Labels use the reference solution of the label
 * selector exercise, and fields support `path=value` and `path!=value`.
 */
export const matchesSelectors: ObjectMatcher = (object, { labelSelector, fieldSelector }) =>
  matches(parseLabelSelector(labelSelector ?? ''), object.metadata?.labels) &&
  (fieldSelector ?? '')
    .split(',')
    .filter(Boolean)
    .every((term) => fieldHolds(object, term));

function parseLabelSelector(labelSelector: string) {
  try {
    return parseSelector(labelSelector);
  } catch (error) {
    throw error instanceof SelectorSyntaxError ? badRequest(error.message) : error;
  }
}

function fieldHolds(object: KubernetesObject, term: string): boolean {
  const [, path = '', not = '', value = ''] = /^(.*?)(!?)=(.*)$/.exec(term) ?? [];
  const actual = path.split('.').reduce<unknown>((parent, field) => {
    return parent && typeof parent === 'object'
      ? (parent as Record<string, unknown>)[field]
      : undefined;
  }, object);
  return (String(actual ?? '') === value) === (not === '');
}

const noError = 'returns without an error';
const outcomeCaption = 'Compared: what the last call to the registry returns or throws';

/** Returns the ApiError that a call throws. Any other outcome fails the test. */
export function catchApiError(call: () => unknown, message: string): ApiError {
  try {
    call();
  } catch (error) {
    if (error instanceof ApiError) return error;
    throw error;
  }
  expect(noError, `${message}. ${outcomeCaption}`).toBe('throws an ApiError');
  throw new Error('never reached');
}

/** Returns a call's result, or undefined if it throws an ApiError. */
export function ignoreApiError<T>(call: () => T): T | undefined {
  try {
    return call();
  } catch (error) {
    if (error instanceof ApiError) return undefined;
    throw error;
  }
}

/** Expects a call to throw an ApiError with this reason, such as `Conflict`, and returns it. */
export function expectApiError(
  call: () => unknown,
  reason: string,
  message: string | (() => string),
): ApiError {
  let thrown: ApiError | undefined;
  try {
    call();
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    thrown = error;
  }
  const note = typeof message === 'string' ? message : message();
  const returned = thrown ? '' : ' The call must throw, but it returned.';
  expect(
    thrown && (thrown.reason || String(thrown)),
    `${note}.${returned} Compared: the reason of the ApiError from the last call`,
  ).toBe(reason);
  return thrown!;
}

/** Returns a call's result. If it throws an ApiError, the note explains why it shouldn't have. */
export function expectSuccess<T>(call: () => T, note: string): T {
  try {
    return call();
  } catch (cause) {
    if (!(cause instanceof ApiError)) throw cause;
    const message = `${note}. The call must succeed, but it threw ${cause.code} ${cause.reason}.`;
    throw Object.assign(new Error(message, { cause }), { name: 'AssertionError' });
  }
}
