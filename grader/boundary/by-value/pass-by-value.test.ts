import { describe, expect, it } from 'vitest';
import { passByValue } from './pass-by-value.ts';

const createPod = () => ({
  metadata: { name: 'web' },
  spec: { containers: [{ name: 'b' }, { name: 'a' }] },
});
type Pod = ReturnType<typeof createPod>;

function load<T>(exported: T): T {
  return passByValue({ exported }, {}).exported;
}

describe('a file that modifies an argument', () => {
  const edits: Record<string, (pod: Pod) => unknown> = {
    push: (pod) => pod.spec.containers.push({ name: 'side' }),
    sort: (pod) => pod.spec.containers.sort((a, b) => a.name.localeCompare(b.name)),
    delete: (pod) => Reflect.deleteProperty(pod.metadata, 'name'),
    'a shallow copy': (pod) => Object.assign({ ...pod }.metadata, { name: 'x' }),
    'a moved item': (pod) => Object.assign(pod.spec.containers.reverse()[0]!, { name: 'x' }),
    'a frozen parent': (pod) => Object.assign(Object.freeze(pod).metadata, { name: 'x' }),
    'a descriptor': (pod) => Object.getOwnPropertyDescriptors(pod).spec.value!.containers.pop(),
  };

  it.each(Object.keys(edits))('sees its change, and the caller does not: %s', (name) => {
    const edit = (pod: Pod) => {
      edits[name]!(pod);
      return pod;
    };
    const pod = createPod();
    expect(load(edit)(pod)).toEqual(edit(createPod()));
    expect(pod).toEqual(createPod());
  });

  it('has its own maps, sets, dates and bytes', () => {
    const create = () => ({
      map: new Map([['web', createPod()]]),
      set: new Set([1]),
      date: new Date(0),
      bytes: new Uint8Array(2),
    });
    const edit = (value: ReturnType<typeof create>) => {
      value.map.get('web')!.metadata.name = 'x';
      value.set.clear();
      value.date.setTime(5);
      value.bytes.fill(1);
      return value;
    };
    const value = create();
    expect(load(edit)(value)).toEqual(edit(create()));
    expect(value).toEqual(create());
  });

  it('starts each call with a new copy', () => {
    const add = load((pod: Pod) => pod.spec.containers.push({ name: 'side' }));
    const pod = createPod();
    expect([add(pod), add(pod)]).toEqual([3, 3]);
  });

  it('starts each call with a new copy of an object with methods', () => {
    const options = { names: ['a'], count: 1, log: () => {} };
    const add = load((given: typeof options) => given.names.push('b') + given.count++);
    expect([add(options), add(options)]).toEqual([3, 3]);
  });
});

it('preserves identity within a call, and returns an unchanged input without copying it', () => {
  const pod = createPod();
  const find = load((wanted: Pod, pods: Pod[]) => pods.find((each) => each === wanted));
  expect(find(pod, [createPod(), pod])).toBe(pod);
});

it("copies what a lister returns, and what it passes to the file's handlers", () => {
  const pods = [createPod()];
  const informer = { list: () => pods, each: (handle: (pod: Pod) => void) => pods.forEach(handle) };
  load(({ list, each }: typeof informer) => {
    list().pop()!.metadata.name = 'x';
    each((pod) => pod.spec.containers.pop());
  })(informer);
  expect(pods).toEqual([createPod()]);
});

it('copies what the functions in a list return', () => {
  const pod = createPod();
  load((sources: (() => Pod)[]) => sources[0]!().spec.containers.pop())([() => pod]);
  expect(pod).toEqual(createPod());
});

it('protects inputs that a file keeps, and outputs that it changes later', () => {
  class Cache {
    readonly #pods: Pod[] = [];
    constructor(first: Pod) {
      this.#pods.push(first);
    }
    get pods(): Pod[] {
      return this.#pods;
    }
    rename(): void {
      this.#pods[0]!.metadata.name = 'x';
      this.#pods.push(createPod());
    }
  }
  const pod = createPod();
  const cache = new (load(Cache))(pod);
  const before = cache.pods;
  cache.rename();
  expect([pod, ...before]).toEqual([createPod(), createPod()]);
  expect(cache.pods.map(({ metadata }) => metadata.name)).toEqual(['x', 'web']);
});

it("doesn't let one file change another's data", () => {
  const pod = createPod();
  const get = load(() => pod);
  load((read: typeof get) => read().spec.containers.pop())(get);
  expect(pod).toEqual(createPod());
});
