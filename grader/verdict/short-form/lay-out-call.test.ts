import { describe, expect, it } from 'vitest';
import { describeDifferences } from '../difference/describe-differences.ts';
import { printBriefly } from '../print-briefly.ts';
import { Glossary } from './glossary.ts';
import { layOutCall } from './lay-out-call.ts';

const stub = `
export function pick<T>(
  pods: readonly Pod[], // at least one, and (maybe) more
  fits: (pod: Pod, node: Map<string, T>) => boolean,
  { now }: Options = {},
  limit = 3,
): Pod {}
export class Store {
  put(key: string, value: string): void {}
  get(key: string): string {}
}
export class Cache {
  constructor(private readonly store: Store) {}
  get(name: string): string {}
}`;

function layOut(args: unknown[], { result = undefined as unknown, brief = '' } = {}): string[] {
  const call = { prefix: '', label: 'pick', args, ending: '', note: '' };
  const options = { maxChars: 1600, highlights: new Set<string>(), seenObjects: new Map() };
  const completedCall = { ...call, result: result === undefined ? undefined : { value: result } };
  return layOutCall(completedCall, options, new Glossary({ stub, brief }, '')).split('\n');
}

const pod = (name: string, priority: number, metadata = {}) => ({
  metadata: { name, ...metadata },
  spec: { containers: [], priority },
});

describe('an API object', () => {
  it.each<[unknown, string]>([
    [pod('old', 10, { namespace: 'shop' }), 'Pod shop/old (priority: 10)'],
    [{ node: { metadata: { name: 'n1' } } }, '{ node: Node n1 }'],
    [{ metadata: { name: 'a', labels: { app: 'web' } } }, 'object a (labels.app: "web")'],
    [
      {
        kind: 'ReplicaSet',
        metadata: { name: 'a' },
        spec: { replicas: 2 },
        status: { replicas: 1 },
      },
      'ReplicaSet a (replicas: 2, status.replicas: 1)',
    ],
    [{ metadata: { finalizers: [] } }, '{ metadata: { finalizers: [] } }'],
    [{ metadata: { name: 'a\n::error' } }, '{ metadata: { name: "a\\n::error" } }'],
    [{ metadata: { name: 'a', x: 1 }, x: 2 }, '{ metadata: { name: "a", x: 1 }, x: 2 }'],
  ])('is abbreviated where that is unambiguous: %j', (value, printed) => {
    expect(printBriefly(value)).toBe(printed);
  });

  it('is printed in full if it differs from the expected one only in its nesting', () => {
    const expected = { metadata: { name: 'a' }, spec: { x: 1 } };
    const [difference] = describeDifferences([expected], [{ metadata: { name: 'a' }, x: 1 }]);
    expect(difference?.expected).not.toBe(difference?.received);
  });

  it('shows bookkeeping fields if the exercise mentions them or objects differ in them', () => {
    const podCreatedAt = (name: string, creationTimestamp: string) =>
      pod(name, 1, { uid: `u-${name}`, creationTimestamp });
    expect(layOut([podCreatedAt('a', '1')])).toEqual(['pick(Pod a (priority: 1))']);
    expect(layOut([podCreatedAt('a', '1')], { brief: 'its UID' })).toEqual([
      'pick(Pod a (uid: "u-a", priority: 1))',
    ]);
    expect(layOut([[podCreatedAt('a', '1'), podCreatedAt('b', '2')]]).join()).toContain(
      'creationTimestamp: "2"',
    );
  });
});

describe('an array', () => {
  it('prints shared fields only once', () => {
    const votes = [2, 3, 4].map((to) => ({ type: 'MsgVote', from: 1, to, term: 7 }));
    expect(printBriefly(votes)).toBe(
      '[{ type: "MsgVote", from: 1, to: 2, term: 7 }, { ...same, to: 3 }, { ...same, to: 4 }]',
    );
  });

  it('counts repeated items', () => {
    expect(printBriefly([...Array(30).fill('ok'), 'late'])).toBe('[30 times "ok", "late"]');
  });
});

describe('a long call', () => {
  const old = pod('old', 10, { deletionTimestamp: '2026-01-01T10:00:00Z' });

  it('lists its arguments by name, and shows only the title of a returned argument', () => {
    expect(layOut([[old, pod('db', 500)], function each() {}], { result: old })).toEqual([
      'pick(pods, fits) -> Pod old',
      '  pods: [',
      '    Pod old (deletionTimestamp: "2026-01-01T10:00:00Z",',
      '      priority: 10),',
      '    Pod db (priority: 500)]',
    ]);
  });

  it('prints a returned object again if it has changed', () => {
    const [head] = layOut([[old, pod('db', 500)]], { result: pod('db', 501) });
    expect(head).toBe('pick(pods) -> Pod db (priority: 501)');
  });

  it('truncates a token but not a path', () => {
    const path = '/apis/Apps'.repeat(9);
    expect(layOut(['eyJh'.repeat(30)])).toEqual(['pick("eyJheyJheyJheyJh" ...)']);
    expect(layOut([path]).join()).toContain(path);
  });

  it('stays small however large the result is', () => {
    let deep: unknown = 1;
    for (let i = 0; i < 150; i++) deep = { a: deep, b: [[[['x'.repeat(50)]]]] };
    const many = Array.from({ length: 50_000 }, (_, i) => pod(`p${i}`, i));
    for (const result of [deep, many, 'x'.repeat(1e6)])
      expect(layOut([], { result }).join('\n').length).toBeLessThan(2000);
  });
});

it.each([
  ['pick', 'pods,fits,,limit'],
  ['store.put', 'key,value'],
  ['new Cache', 'store'],
  ['new Store', undefined],
  ['cache.get', undefined],
  ['put', undefined],
])("finds the stub's parameter names for %s: %s", (label, names) => {
  const parameters = new Glossary({ stub, brief: '' }, '').getParameterNames(label);
  expect(parameters?.join().replace(/,$/, '')).toBe(names);
});
