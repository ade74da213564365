// Shared setup for testing the learner's Registry, the apiserver layer that stores objects in etcd.
// The registry runs in a sandbox, so each call to it or from it is a slow round trip.
import {
  type ApiError,
  manualClock,
  type Random,
  type ResourceStrategy,
  type Stored,
  seededRandom,
  type Unstructured,
} from 'course/kit';
import { expect } from 'vitest';
import { Registry } from '#exercise/apiserver/registry';
import { attachCalls, callAll, quiet, runBeside, shown } from '#suite';
import { deployments, matchesSelectors, TestEtcd, web } from '../fixtures.ts';

/**
 * `rawEtcd` is the store that the learner's registry uses. `etcd` is the same store behind a proxy
 * that shows the test's own calls in failure messages. `createRegistry` resets both.
 */
export let rawEtcd: TestEtcd;
export let etcd: TestEtcd;
export let clock = manualClock();
/** The number of UIDs issued so far. */
let uidCount = 0;
const newUid = quiet(() => `u${++uidCount}`);

interface RegistryOverrides {
  readonly random?: Random;
}

/**
 * Creates the learner's registry on a fresh etcd at revision 1, and resets the clock and the UID
 * counter.
 */
export function createRegistry(
  strategy: ResourceStrategy = deployments,
  { random }: RegistryOverrides = {},
): Registry {
  rawEtcd = new TestEtcd();
  clock = manualClock();
  uidCount = 0;
  const registry = createRegistryOn(rawEtcd, strategy, random);
  etcd = shown(rawEtcd, 'store', registry);
  return registry;
}

export function createRegistryOn(store: TestEtcd, strategy: ResourceStrategy, random?: Random) {
  return new Registry(strategy, {
    store,
    clock: quiet(clock),
    newUid,
    matches: quiet(matchesSelectors),
    random: quiet(random ?? seededRandom(1)),
  });
}

/**
 * Creates a registry for tests with hundreds of objects. Its `matches` accepts everything and runs
 * inside the sandbox, because each callback to the suite is a slow round trip.
 */
export function createFastRegistry(store: TestEtcd): Registry {
  const matches = runBeside(Registry, () => () => true);
  return new Registry(deployments, { store, clock, newUid, matches, random: seededRandom(1) });
}

/** Creates several objects in one round trip to the sandbox. */
export function createAll(registry: Registry, ...objects: Unstructured[]): Stored<Unstructured>[] {
  const calls = objects.map((object) => ({ on: registry, method: 'create', args: [object] }));
  return callAll(calls) as Stored<Unstructured>[];
}

/**
 * Stores Deployments in etcd and returns them just as a registry would, without calling the
 * learner's code.
 */
export function seed(...objects: Unstructured[]): Stored<Unstructured>[] {
  return objects.map(({ metadata, ...object }) => {
    const stored = {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      ...object,
      metadata: {
        namespace: 'default',
        ...metadata,
        name: metadata?.name ?? '',
        uid: newUid(),
        creationTimestamp: '2025-01-01T00:00:00Z',
        generation: 1,
      },
    };
    const { namespace, name } = stored.metadata;
    const key = `/registry/deployments/${namespace}/${name}`;
    const { revision } = etcd.put(key, JSON.stringify(stored));
    return { ...stored, metadata: { ...stored.metadata, resourceVersion: String(revision) } };
  });
}

/** Creates a registry whose etcd already has the Deployment `web`, at revision 2. */
export function createRegistryWithWeb(): { registry: Registry; first: Stored<Unstructured> } {
  const registry = createRegistry();
  const [first = web() as never] = seed(web(1, { labels: { a: '1' }, annotations: { b: '2' } }));
  return { registry, first };
}

/** Wraps a call that races with another client, so that a failure lists its requests in brief. */
export function showRace<T>(description: string, call: () => T): () => T {
  return () => {
    const requests: string[] = [];
    attachCalls(() => [description, ...requests.map((request) => `  ${request}`)]);
    rawEtcd.logRequests(requests);
    try {
      return call();
    } finally {
      rawEtcd.logRequests();
    }
  };
}

/** Reads the object at `key` directly from etcd. */
export function storedAt(key: string): Unstructured {
  const [kv] = rawEtcd.range(key).kvs;
  return kv ? JSON.parse(kv.value) : { nothing: `at ${key}` };
}

/** Expects etcd, which starts at revision 1, to have received this many writes. */
export function expectWrites(count: number, note: string): void {
  expect(etcd.revision - 1, `${note}. Compared: the number of writes to etcd so far`).toBe(count);
}

/** Returns a callback that modifies the object at `key`, as another client would. */
export function concurrentWrite(
  key: string,
  change: (object: Unstructured) => Unstructured,
): () => void {
  return () => {
    etcd.put(key, JSON.stringify(change(storedAt(key))));
  };
}

export const relabel = (label: string) => (object: Unstructured) => ({
  ...object,
  metadata: { ...object.metadata, labels: { by: label } },
});

export const itemNames = (list: { items: Unstructured[] }) =>
  list.items.map((each) => each.metadata?.name);

export const invalidField = (field: string) => ({
  type: 'FieldValueInvalid' as const,
  field,
  badValue: -1,
  detail: 'must be positive',
});

export function summarizeError({ status }: ApiError) {
  const { kind, group, name, causes = [] } = status.details ?? {};
  return {
    code: status.code,
    reason: status.reason,
    subject: `${kind} ${group} ${name}`,
    fields: causes.map(({ field }) => field).sort(),
  };
}

/**
 * Creates a Random that returns these numbers in turn, one per generated name, and then repeats the
 * last.
 */
export function scriptedRandom(...numbers: number[]): Random {
  let index = 0;
  const next = () => numbers[Math.min(index++, numbers.length - 1)] ?? 0;
  return { intn: next, next: () => next() / 27 ** 5 };
}
