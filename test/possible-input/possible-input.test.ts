import { expect, it } from 'vitest';
import { findViolations } from './find-violations.ts';
import { takeViolations, watchInput } from './watch-input.ts';

const pod = (metadata: object, ...containers: object[]) => ({ metadata, spec: { containers } });
const web = pod({ name: 'web' });
const taint = { key: 'disk', effect: 'NoSchedule' };

it.each<[string, unknown]>([
  ['Pod metadata.name: Duplicate', [web, pod({ name: 'web', namespace: 'default' })]],
  ['Pod metadata.name: Duplicate', [{ pods: [web] }, { pods: [web] }]],
  ['Pod metadata.uid: Duplicate', [pod({ name: 'a', uid: 'u' }), pod({ name: 'b', uid: 'u' })]],
  ['Pod spec.containers[].name: Duplicate', pod({}, { name: 'c' }, { name: 'c' })],
  ['Pod cannot be decoded', pod({}, { resources: { requests: { cpu: 'much' } } })],
  ['Node metadata.taints[]: Duplicate', { spec: { taints: [taint, taint] } }],
  ['object metadata.labels: Invalid', { metadata: { labels: { 'no key': '' } } }],
])('finds %s', (rule, input) => {
  expect(findViolations(input).map((violation) => violation.rule)).toEqual([rule]);
});

it('accepts partial objects, and the same name in two namespaces or at two paths', () => {
  const pods = [web, pod({ name: 'web', namespace: 'dev' }, {})];
  expect(findViolations({ pod: web, pods })).toEqual([]);
});

it("checks a reference solution's arguments and its listers' results", () => {
  const count = (lister: { list(): unknown[] }, _: unknown) => lister.list().length;
  const watched = watchInput({ count }).count as typeof count;
  expect(watched({ list: () => [web, web] }, pod({ name: 'Web' }))).toBe(2);
  expect(takeViolations().map(({ example }) => example.replace(/.*, in /, ''))).toEqual([
    'argument 2 of count',
    'the result of list',
  ]);
});
