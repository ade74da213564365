import { expect, it } from 'vitest';
import { findFaults } from './find-faults.ts';
import { takeFaults, watchInput } from './watch-input.ts';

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
  expect(findFaults(input).map((fault) => fault.rule)).toEqual([rule]);
});

it('takes partial objects, and one name in two namespaces or roles', () => {
  const pods = [web, pod({ name: 'web', namespace: 'dev' }, {})];
  expect(findFaults({ pod: web, pods })).toEqual([]);
});

it('sees the arguments of a reference, and what its listers answer', () => {
  const count = (lister: { list(): unknown[] }, _: unknown) => lister.list().length;
  const watched = watchInput({ count }).count as typeof count;
  expect(watched({ list: () => [web, web] }, pod({ name: 'Web' }))).toBe(2);
  expect(takeFaults().map(({ example }) => example.replace(/.*, in /, ''))).toEqual([
    'argument 2 of count',
    'the answer of list',
  ]);
});
