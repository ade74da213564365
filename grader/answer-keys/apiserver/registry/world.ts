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

/** More requests than any test needs. An endless loop is easier to understand as an error than as time that ran out. */
const patience = 120;

/** An etcd that is right, and that can let others act just before a transaction arrives, or after a question. */
export class Etcd extends EtcdServer {
  readonly #meanwhile: (() => unknown)[] = [];
  readonly #thereupon: (() => unknown)[] = [];
  cancelled = 0;
  /** Whether the last watcher has asked for prevKv. */
  givesPrevKv = false;
  #requests = 0;
  /** Those of the last transaction, if they did not hold. */
  #brokenConditions: TxnRequest['compare'] | undefined;
  #fault: Error | undefined;

  constructor() {
    const store = new MvccStore();
    super({ store, watches: new WatchHub(store), txn });
  }

  /** What others do just before the next transaction, the one after that, and so on. */
  meanwhile(...events: (() => unknown)[]): void {
    this.#meanwhile.push(...events);
  }

  /** What others do just after the next range, transaction or drain is answered, the one after that, and so on. */
  thereupon(...events: (() => unknown)[]): void {
    this.#thereupon.push(...events);
  }

  get revision(): number {
    return this.range('x').revision;
  }

  override range(key: string, options?: RangeOptions): RangeResponse {
    this.#arrived();
    const answer = super.range(key, options);
    this.#thereupon.shift()?.();
    return answer;
  }

  override watch(key: string, options?: WatchOptions): number {
    this.givesPrevKv = options?.prevKv === true;
    return super.watch(key, options);
  }

  override drain(watchId: number): readonly WatchResponse[] {
    const answer = super.drain(watchId);
    this.#thereupon.shift()?.();
    return answer;
  }

  override txn(request: TxnRequest): TxnResponse {
    this.#arrived();
    this.#meanwhile.shift()?.();
    const answer = super.txn(request);
    this.#brokenConditions = answer.succeeded ? undefined : request.compare;
    this.#thereupon.shift()?.();
    return answer;
  }

  /** The next range or transaction fails with this error. */
  fails(error: Error): void {
    this.#fault = error;
  }

  #arrived(): void {
    const fault = this.#fault;
    this.#fault = undefined;
    if (fault) throw fault;
    this.#requests += 1;
    if (this.#requests > patience)
      throw new Error(
        `etcd has received ${patience} requests and your code is still looping. ${this.#explainLoop()}`,
      );
  }

  #explainLoop(): string {
    const [condition] = this.#brokenConditions ?? [];
    if (!condition) return 'Exit the loop once a transaction succeeds (rule 6)';
    return `Your transaction fails on the condition ${JSON.stringify(condition)}. It must compare 'mod' with the revision you read most recently (rules 2 and 6)`;
  }

  override cancel(watchId: number): void {
    this.cancelled += 1;
    super.cancel(watchId);
  }
}

export const deployments: ResourceStrategy = { resource: apiResources.deployments };
export const nodes: ResourceStrategy = { resource: apiResources.nodes };
/** As Pods are: 30 seconds, or what the client asks for. */
export const pods: ResourceStrategy = {
  resource: apiResources.pods,
  gracePeriodSeconds: (_pod, asked) => asked ?? 30,
};

/** An object `web` with these replicas and more metadata. */
export function web(replicas = 1, metadata: object = {}): Unstructured {
  return { metadata: { name: 'web', ...metadata }, spec: { replicas } };
}

/** An object of this name, with labels. */
export function named(name: string, labels?: Record<string, string>, namespace?: string) {
  return { metadata: { name, ...(namespace && { namespace }), ...(labels && { labels }) } };
}

/** Where `web` stands in etcd. */
export const webKey = '/registry/deployments/default/web';

/** Selector texts: labels by the reference of their exercise, fields as `path=value` or `path!=value`. */
export const selects: ObjectMatcher = (object, { labelSelector, fieldSelector }) =>
  matches(read(labelSelector ?? ''), object.metadata?.labels) &&
  (fieldSelector ?? '')
    .split(',')
    .filter(Boolean)
    .every((term) => fieldHolds(object, term));

function read(labelSelector: string) {
  try {
    return parseSelector(labelSelector);
  } catch (error) {
    throw error instanceof SelectorSyntaxError ? badRequest(error.message) : error;
  }
}

function fieldHolds(object: KubernetesObject, term: string): boolean {
  const [, path = '', not = '', value = ''] = /^(.*?)(!?)=(.*)$/.exec(term) ?? [];
  const found = path.split('.').reduce<unknown>((at, field) => {
    return at && typeof at === 'object' ? (at as Record<string, unknown>)[field] : undefined;
  }, object);
  return (String(found ?? '') === value) === (not === '');
}

/** The ApiError that a call throws. Anything else that happens fails the test. */
export function refused(call: () => unknown, what: string): ApiError {
  try {
    call();
  } catch (error) {
    if (error instanceof ApiError) return error;
    throw error;
  }
  expect('the call succeeded', what).toBe('an ApiError is thrown');
  throw new Error('never reached');
}

/** What a call gives; undefined when it is refused. */
export function unlessRefused<T>(call: () => T): T | undefined {
  try {
    return call();
  } catch (error) {
    if (error instanceof ApiError) return undefined;
    throw error;
  }
}

/** Expects a call to be refused with this reason: `Conflict`, `NotFound` ... */
export function expectRefused(call: () => unknown, reason: string, what: string): void {
  expect(reasonOf(call), what).toBe(reason);
}

function reasonOf(call: () => unknown): string {
  try {
    call();
  } catch (error) {
    if (error instanceof ApiError) return error.reason;
    throw error;
  }
  return 'no error: the call succeeded';
}
