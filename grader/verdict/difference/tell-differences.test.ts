import { describe, expect, it } from 'vitest';
import { tellDifferences } from './tell-differences.ts';

/** Each difference on a line: `at: expected | received`, with `-` for what is not there. */
const told = (expected: unknown, received: unknown) =>
  tellDifferences(expected, received).map(
    ({ at, ...values }) => `${at}: ${values.expected ?? '-'} | ${values.received ?? '-'}`,
  );

describe('fields', () => {
  it('only what differs is told, with the way to it', () => {
    const event = (revision: string) => ({
      type: 'DELETED',
      object: { metadata: { name: 'web', resourceVersion: revision } },
    });
    expect(told([event('1'), event('4')], [event('1'), event('3')])).toEqual([
      '[1].object.metadata.resourceVersion: "4" | "3"',
    ]);
  });

  it('the order of keys is no difference, nor is a missing field that may be undefined', () => {
    expect(told({ a: 1, b: 2, c: undefined }, { b: 2, a: 3 })).toEqual(['a: 1 | 3']);
    expect(told({ a: 1 }, { b: undefined, a: 2 })).toEqual(['a: 1 | 2']);
  });

  it('a field can be missing, and it can be one that must be missing', () => {
    expect(told({ a: 1, b: undefined }, { b: 2 })).toEqual(['a: 1 | -', 'b: - | 2']);
  });

  it('undefined and missing are told apart where nothing else differs', () => {
    expect(told({ a: undefined }, {})).toEqual(['a: undefined | -']);
  });

  it('names that are no identifiers stand in quotes', () => {
    expect(told({ labels: { 'a/b': '1' } }, { labels: { 'a/b': '2' } })).toEqual([
      'labels["a/b"]: "1" | "2"',
    ]);
  });

  it('a matcher that fits is no difference; one of some fields tells which is wrong', () => {
    const expected = { id: expect.any(String), at: expect.objectContaining({ x: 1, y: 2 }) };
    expect(told(expected, { id: 'u1', at: { x: 1, y: 3, z: 4 } })).toEqual(['at.y: 2 | 3']);
    expect(told({ id: expect.any(String) }, { id: 1 })).toEqual(['id: Any<String> | 1']);
  });

  it('maps and sets are told by their parts', () => {
    expect(told(new Map([['a', 1]]), new Map([['a', 2]]))).toEqual(['a: 1 | 2']);
    expect(told(new Set(['a', 'b']), new Set(['a']))).toEqual(['[1]: "b" | -']);
  });
});

describe('lists', () => {
  it('an item that differs', () => {
    expect(told([1, 2, 3], [1, 5, 3])).toEqual(['[1]: 2 | 5']);
  });

  it('an item that is missing, by its place in the expected list', () => {
    expect(told(['a', 'b', 'c', 'd'], ['a', 'c', 'd'])).toEqual(['[1]: "b" | -']);
  });

  it('an item that is too much, by its place in the list that came', () => {
    expect(told(['a', 'c'], ['a', 'b', 'c'])).toEqual(['[1]: - | "b"']);
    expect(told({ kill: [] }, { kill: [1, 2] })).toEqual(['kill: [] | [1, 2]']);
  });

  it('one that is missing and one that differs', () => {
    expect(told([{ n: 1 }, { n: 2 }, { n: 3 }], [{ n: 1 }, { n: 3, x: 1 }])).toEqual([
      '[1]: { n: 2 } | -',
      '[1].x: - | 1',
    ]);
  });

  it('an item is compared with the one that it is most like', () => {
    const [cpu, pods] = [{ name: 'cpu', used: 3, capacity: 4 }, { name: 'pods' }];
    expect(told([cpu], [pods, { ...cpu, capacity: 0 }])).toEqual([
      '[0]: - | { name: "pods" }',
      '[1].capacity: 4 | 0',
    ]);
  });

  it('of a list that is too long to be told, the beginning is', () => {
    const item = { resource: 'cpu', reason: 'x'.repeat(90), used: 3000, capacity: 4000 };
    const [difference] = told([], [item, { other: 'y'.repeat(50), a: 1, b: 2 }]);
    expect(difference).toMatch(/^: \[\] \| \[\{ resource: "cpu", reason: "x+", .* \.\.\.$/);
  });

  it('the same items in another order are one difference', () => {
    expect(told({ start: ['a', 'b', 'c'] }, { start: ['b', 'a', 'c'] })).toEqual([
      'the order of start: ["a", "b", "c"] | ["b", "a", "c"]',
    ]);
  });

  it('large items in another order are told by the field in which they differ', () => {
    const pod = (name: string, note = 'x'.repeat(90)) => ({
      kind: 'Pod',
      metadata: { name, note },
    });
    const [web, db] = [pod('web'), pod('db')];
    expect(told({ pods: [web, db] }, { pods: [db, web] })).toEqual([
      'the order of pods (metadata.name of each): ["web", "db"] | ["db", "web"]',
    ]);
    expect(told([web, undefined, db], [web, db, undefined])).toEqual([
      'the order (metadata.name of each): ["web", undefined, "db"] | ["web", "db", undefined]',
    ]);
    const matcher = expect.objectContaining({ kind: 'Pod', metadata: pod('web').metadata });
    expect(told([matcher, db], [db, web])).toEqual([expect.stringMatching(/^the order: /)]);
  });

  it('very long lists take no long time', () => {
    const list = Array.from({ length: 50_000 }, (_, i) => i);
    expect(told(list, list.with(40_000, -1))).toEqual(['[40000]: 40000 | -1']);
    expect(told(list, list.toReversed())).toHaveLength(6);
  });
});

describe('texts', () => {
  it('short ones stand whole', () => {
    expect(told('ab', 'ac')).toEqual([': "ab" | "ac"']);
  });

  it('long ones are shown where they part', () => {
    const rule = (port: number) =>
      `-A KUBE-SERVICES -d 10.96.0.10 -p tcp --dport ${port} -j KUBE-SVC-TCOU7JCQXEZGVUNU`;
    expect(told({ rule: rule(53) }, { rule: rule(80) })).toEqual([
      'character 47 of rule: ... "-p tcp --dport 53 -j KUBE-SVC-TCOU7JCQXEZGVUNU" | ... "-p tcp --dport 80 -j KUBE-SVC-TCOU7JCQXEZGVUNU"',
    ]);
  });

  it('two that have no beginning in common stand whole', () => {
    const refusal = `iptables-restore refuses: -j DNAT with a port needs a protocol: ${'x'.repeat(60)}`;
    expect(told(['to 10.0.0.1:80'], [refusal])).toEqual([`[0]: "to 10.0.0.1:80" | "${refusal}"`]);
  });

  it('of several lines those that differ are told', () => {
    expect(told('a\nb\nc', 'a\nx\nc')).toEqual(['line 2: "b" | "x"']);
    expect(told({ log: 'a\nb\nc' }, { log: 'a\nc' })).toEqual(['line 2 of log: "b" | -']);
  });

  it('of JSON the fields that differ are told', () => {
    const value = (replicas: number) => JSON.stringify({ kind: 'Deployment', spec: { replicas } });
    expect(told({ value: value(1) }, { value: value(2) })).toEqual([
      'JSON.parse(value).spec.replicas: 1 | 2',
    ]);
  });
});

it('values of other kinds differ as a whole', () => {
  expect(told({ a: 1 }, undefined)).toEqual([': { a: 1 } | undefined']);
  expect(told([1], { 0: 1 })).toEqual([': [1] | { "0": 1 }']);
  expect(told(new Date(0), new Date(1))).toHaveLength(1);
  expect(told(new Date(0), new Date(0))).toEqual([]);
});
