import {
  ApiError,
  manualClock,
  type Random,
  type ResourceStrategy,
  seededRandom,
  type Unstructured,
  type Watch,
  type WatchEvent,
} from 'course/kit';
import { describe, expect, it } from 'vitest';
import { matchesSelectors, pods, TestEtcd } from './fixtures.ts';
import { Registry } from './reference.ts';
import { type Case, cases, type Step } from './upstream-cases.ts';

/** Runs the steps of a case against a Pod registry. */
class CaseRunner {
  readonly clock = manualClock();
  readonly etcd = new TestEtcd();
  readonly registry: Registry;
  #continue = '';
  #watch: Watch<Unstructured> | undefined;

  constructor(strategy: ResourceStrategy, random: Random = seededRandom(1)) {
    let uids = 0;
    this.registry = new Registry(strategy, {
      store: this.etcd,
      clock: this.clock,
      random,
      matches: matchesSelectors,
      newUid: () => `u${++uids}`,
    });
  }

  run(step: Step): void {
    if (step.compact) this.etcd.compact(step.compact);
    else if (step.seconds) this.clock.advance(step.seconds * 1000);
    else if (step.watch !== undefined) this.#watch = this.registry.watch(step.watch, step.options);
    else if (step.events) expect(this.#watch?.drain().map(formatEvent)).toEqual(step.events);
    else if (step.list !== undefined) this.#list(step.list, step);
    else this.#write(step);
  }

  #write(step: Step): void {
    const result = outcomeOf(() => this.#request(step));
    const message = JSON.stringify(step);
    if (step.error) expect(result, message).toBe(step.error);
    else if (step.returns === 'gone') expect(result, message).toBeUndefined();
    else expect(result, message).toMatchObject(step.returns ?? {});
  }

  #request(step: Step): unknown {
    const [namespace = '', name = ''] = (step.get ?? step.delete ?? '').split('/');
    if (step.create) return this.registry.create(step.create);
    if (step.update) return this.registry.update(step.update);
    if (step.get) return this.registry.get(namespace, name);
    return this.registry.delete(namespace, name, step.options);
  }

  #list(namespace: string, { options, error, items, more, listVersion }: Step): void {
    const continuation = options?.continue === 'last' ? { continue: this.#continue } : {};
    const result = outcomeOf(() => this.registry.list(namespace, { ...options, ...continuation }));
    expect(typeof result === 'string' ? result : undefined).toBe(error);
    if (error) return;
    const list = result as ReturnType<Registry['list']>;
    this.#continue = list.metadata.continue ?? '';
    const keys = list.items.map(({ metadata }) => `${metadata.namespace}/${metadata.name}`);
    expect(keys).toEqual(items);
    if (more !== undefined) expect(this.#continue !== '').toBe(more);
    if (listVersion !== undefined) expect(list.metadata.resourceVersion).toBe(listVersion);
  }
}

/** Returns a request's result, or the reason of the ApiError that it throws. */
function outcomeOf(request: () => unknown): unknown {
  try {
    return request();
  } catch (error) {
    if (error instanceof ApiError) return error.reason;
    throw error;
  }
}

function formatEvent({ type, object }: WatchEvent<Unstructured>): string {
  if (type === 'ERROR') return `ERROR ${object.code}`;
  const { name, resourceVersion } = object.metadata as { name?: string; resourceVersion: string };
  return [type, name, resourceVersion].join(' ');
}

describe('the reference solution agrees with the Kubernetes tests', () => {
  it.each(cases)('$origin', ({ graceful, steps }: Case) => {
    const runner = new CaseRunner(graceful ? pods : { resource: pods.resource });
    for (const step of steps) runner.run(step);
  });

  // Upstream generates sequential names, so this fake Random counts up too.
  it('registry/generic/registry/store_test.go: TestStoreCreateWithRetryNameGenerate', () => {
    let counter = 0;
    const counting: Random = { next: () => 0, intn: () => counter++ };
    const { registry } = new CaseRunner(pods, counting);
    const generate = { metadata: { generateName: 'prefix-', namespace: 'test' } };
    const names = Array.from({ length: 7 }, () => registry.create(generate).metadata.name);
    counter = 0;
    expect(names).not.toContain(registry.create(generate).metadata.name);
    counter = 0;
    expect(outcomeOf(() => registry.create(generate))).toBe('AlreadyExists');
  });
});
