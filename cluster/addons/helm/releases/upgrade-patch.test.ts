import { expect, it } from 'vitest';
import { findKindType, getPatchSchema } from '#apimachinery';
import { strategicMergePatch } from '#reference/apiserver/patch';
import { createUpgradePatch } from './upgrade-patch.ts';

const schema = getPatchSchema(findKindType('v1', 'Pod')!);
const pod = (...containers: object[]) => ({ spec: { containers } });
const upgrade = (from: object, to: object, live: object) =>
  strategicMergePatch({ ...live }, createUpgradePatch({ ...from }, { ...to }, schema), schema);

it('preserves a container that another tool has added', () => {
  const mesh = { name: 'mesh', image: 'mesh:1' };
  const oldPod = pod({ name: 'web', image: 'web:1' });
  const newPod = pod({ name: 'web', image: 'web:2' });
  expect(upgrade(oldPod, newPod, pod({ name: 'web', image: 'web:1' }, mesh))).toEqual(
    pod({ name: 'web', image: 'web:2' }, mesh),
  );
});

it('deletes fields, list entries and primitive values that only the old release had', () => {
  const oldPod = {
    metadata: { labels: { a: '1', b: '2' }, finalizers: ['x/a', 'x/b'] },
    ...pod({ name: 'web', args: ['1', '2'], command: ['c'] }, { name: 'log' }),
  };
  const newPod = {
    metadata: { labels: { a: '1' }, finalizers: ['x/a'] },
    ...pod({ name: 'web', args: ['3'] }),
  };
  const live = {
    ...oldPod,
    metadata: { ...oldPod.metadata, labels: { a: '9', b: '2', mine: 'yes' } },
  };
  expect(upgrade(oldPod, newPod, live)).toEqual({
    metadata: { labels: { a: '1', mine: 'yes' }, finalizers: ['x/a'] },
    ...pod({ name: 'web', args: ['3'] }),
  });
});

it('replaces the lists of a custom resource, which has no patch schema', () => {
  expect(createUpgradePatch({ a: [{ name: 'x' }], b: 1 }, { a: [{ name: 'y' }] })).toEqual({
    a: [{ name: 'y' }],
    b: null,
  });
});
