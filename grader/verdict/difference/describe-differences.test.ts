import { describe, expect, it } from 'vitest';
import { describeDifferences } from './describe-differences.ts';

/** Formats each difference as `at: expected | received`, with `-` for an absent value. */
const diff = (expected: unknown, received: unknown) =>
  describeDifferences(expected, received).map(
    ({ at, ...values }) => `${at}: ${values.expected ?? '-'} | ${values.received ?? '-'}`,
  );

describe('fields', () => {
  it('reports only what differs, with its path', () => {
    const event = (revision: string) => ({
      type: 'DELETED',
      object: { metadata: { name: 'web', resourceVersion: revision } },
    });
    expect(diff([event('1'), event('4')], [event('1'), event('3')])).toEqual([
      '[1].object.metadata.resourceVersion: "4" | "3"',
    ]);
  });

  it('ignores key order, and treats undefined like a missing field', () => {
    expect(diff({ a: 1, b: 2, c: undefined }, { b: 2, a: 3 })).toEqual(['a: 1 | 3']);
    expect(diff({ a: 1 }, { b: undefined, a: 2 })).toEqual(['a: 1 | 2']);
  });

  it('reports a missing field and a field that should be absent', () => {
    expect(diff({ a: 1, b: undefined }, { b: 2 })).toEqual(['a: 1 | -', 'b: - | 2']);
  });

  it('distinguishes undefined from missing if nothing else differs', () => {
    expect(diff({ a: undefined }, {})).toEqual(['a: undefined | -']);
  });

  it("quotes keys that aren't identifiers", () => {
    expect(diff({ labels: { 'a/b': '1' } }, { labels: { 'a/b': '2' } })).toEqual([
      'labels["a/b"]: "1" | "2"',
    ]);
  });

  it('accepts a matching matcher, and finds the wrong field in objectContaining', () => {
    const expected = { id: expect.any(String), at: expect.objectContaining({ x: 1, y: 2 }) };
    expect(diff(expected, { id: 'u1', at: { x: 1, y: 3, z: 4 } })).toEqual(['at.y: 2 | 3']);
    expect(diff({ id: expect.any(String) }, { id: 1 })).toEqual(['id: any string | 1']);
  });

  it('compares maps and sets by their entries', () => {
    expect(diff(new Map([['a', 1]]), new Map([['a', 2]]))).toEqual(['a: 1 | 2']);
    expect(diff(new Set(['a', 'b']), new Set(['a']))).toEqual(['[1]: "b" | -']);
  });
});

describe('arrays', () => {
  it('reports an item that differs', () => {
    expect(diff([1, 2, 3], [1, 5, 3])).toEqual(['[1]: 2 | 5']);
  });

  it('reports a missing item at its expected index', () => {
    expect(diff(['a', 'b', 'c', 'd'], ['a', 'c', 'd'])).toEqual(['[1]: "b" | -']);
  });

  it('reports an extra item at its received index', () => {
    expect(diff(['a', 'c'], ['a', 'b', 'c'])).toEqual(['[1]: - | "b"']);
    expect(diff({ kill: [] }, { kill: [1, 2] })).toEqual(['kill: [] | [1, 2]']);
  });

  it('reports a missing item and a differing one together', () => {
    expect(diff([{ n: 1 }, { n: 2 }, { n: 3 }], [{ n: 1 }, { n: 3, x: 1 }])).toEqual([
      '[1]: { n: 2 } | -',
      '[1].x: - | 1',
    ]);
  });

  it('compares an item with the most similar one', () => {
    const cpu = { name: 'cpu', used: 3, capacity: 4 };
    const pods = { name: 'pods' };
    expect(diff([cpu], [pods, { ...cpu, capacity: 0 }])).toEqual([
      '[0]: - | { name: "pods" }',
      '[1].capacity: 4 | 0',
    ]);
  });

  it('shows the start of an array that is too long to print', () => {
    const item = { resource: 'cpu', reason: 'x'.repeat(90), used: 3000, capacity: 4000 };
    const [difference] = diff([], [item, { other: 'y'.repeat(50), a: 1, b: 2 }]);
    expect(difference).toMatch(/^: \[\] \| \[\{ resource: "cpu", reason: "x+", .* \.\.\.$/);
  });

  it('reports reordered items as one difference', () => {
    expect(diff({ start: ['a', 'b', 'c'] }, { start: ['b', 'a', 'c'] })).toEqual([
      'the order of start: ["a", "b", "c"] | ["b", "a", "c"]',
    ]);
  });

  it('identifies large reordered items by a distinguishing field', () => {
    const pod = (name: string, note = 'x'.repeat(90)) => ({
      kind: 'Pod',
      metadata: { name, note },
    });
    const web = pod('web');
    const db = pod('db');
    expect(diff({ pods: [web, db] }, { pods: [db, web] })).toEqual([
      'the order of pods (metadata.name of each): ["web", "db"] | ["db", "web"]',
    ]);
    expect(diff([web, undefined, db], [web, db, undefined])).toEqual([
      'the order (metadata.name of each): ["web", undefined, "db"] | ["web", "db", undefined]',
    ]);
    const matcher = expect.objectContaining({ kind: 'Pod', metadata: pod('web').metadata });
    expect(diff([matcher, db], [db, web])).toEqual([expect.stringMatching(/^the order: /)]);
  });

  it('handles very long arrays quickly', () => {
    const list = Array.from({ length: 50_000 }, (_, i) => i);
    expect(diff(list, list.with(40_000, -1))).toEqual(['[40000]: 40000 | -1']);
    // At most six differences are reported.
    expect(diff(list, list.toReversed())).toHaveLength(6);
  });
});

describe('strings', () => {
  it('shows short strings in full', () => {
    expect(diff('ab', 'ac')).toEqual([': "ab" | "ac"']);
  });

  it('shows long strings around the point where they diverge', () => {
    const rule = (port: number) =>
      `-A KUBE-SERVICES -d 10.96.0.10 -p tcp --dport ${port} -j KUBE-SVC-TCOU7JCQXEZGVUNU`;
    expect(diff({ rule: rule(53) }, { rule: rule(80) })).toEqual([
      'character 47 of rule: ... "-p tcp --dport 53 -j KUBE-SVC-TCOU7JCQXEZGVUNU" | ... "-p tcp --dport 80 -j KUBE-SVC-TCOU7JCQXEZGVUNU"',
    ]);
  });

  it('shows strings with no common prefix from the start', () => {
    const errorText = `iptables-restore refuses: -j DNAT with a port needs a protocol: ${'x'.repeat(60)}`;
    expect(diff(['to 10.0.0.1:80'], [errorText])).toEqual([
      `[0]: "to 10.0.0.1:80" | "${errorText}"`,
    ]);
  });

  it('reports the lines that differ', () => {
    expect(diff('a\nb\nc', 'a\nx\nc')).toEqual(['line 2: "b" | "x"']);
    expect(diff({ log: 'a\nb\nc' }, { log: 'a\nc' })).toEqual(['line 2 of log: "b" | -']);
  });

  it('reports the fields that differ in JSON', () => {
    const value = (replicas: number) => JSON.stringify({ kind: 'Deployment', spec: { replicas } });
    expect(diff({ value: value(1) }, { value: value(2) })).toEqual([
      'JSON.parse(value).spec.replicas: 1 | 2',
    ]);
  });
});

it('reports values of different types as a whole', () => {
  expect(diff({ a: 1 }, undefined)).toEqual([': { a: 1 } | undefined']);
  expect(diff([1], { 0: 1 })).toEqual([': [1] | { "0": 1 }']);
  expect(diff(new Date(0), new Date(1))).toHaveLength(1);
  expect(diff(new Date(0), new Date(0))).toEqual([]);
});
