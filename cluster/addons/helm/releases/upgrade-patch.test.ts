import { expect, it } from 'vitest';
import { findKindType, getPatchSchema } from '#apimachinery';
import { strategicMergePatch } from '#reference/apiserver/patch';
import { upgradePatch } from './upgrade-patch.ts';

const schema = getPatchSchema(findKindType('v1', 'Pod')!);
const pod = (...containers: object[]) => ({ spec: { containers } });
const upgrade = (from: object, to: object, live: object) =>
  strategicMergePatch({ ...live }, upgradePatch({ ...from }, { ...to }, schema), schema);

it('a container that another program has added stays', () => {
  const mesh = { name: 'mesh', image: 'mesh:1' };
  const [old, now] = [pod({ name: 'web', image: 'web:1' }), pod({ name: 'web', image: 'web:2' })];
  expect(upgrade(old, now, pod({ name: 'web', image: 'web:1' }, mesh))).toEqual(
    pod({ name: 'web', image: 'web:2' }, mesh),
  );
});

it('what only the old release had is deleted: fields, entries and plain values', () => {
  const old = {
    metadata: { labels: { a: '1', b: '2' }, finalizers: ['x/a', 'x/b'] },
    ...pod({ name: 'web', args: ['1', '2'], command: ['c'] }, { name: 'log' }),
  };
  const now = {
    metadata: { labels: { a: '1' }, finalizers: ['x/a'] },
    ...pod({ name: 'web', args: ['3'] }),
  };
  const live = { ...old, metadata: { ...old.metadata, labels: { a: '9', b: '2', mine: 'yes' } } };
  expect(upgrade(old, now, live)).toEqual({
    metadata: { labels: { a: '1', mine: 'yes' }, finalizers: ['x/a'] },
    ...pod({ name: 'web', args: ['3'] }),
  });
});

it('a custom resource has no schema, so its lists are replaced', () => {
  expect(upgradePatch({ a: [{ name: 'x' }], b: 1 }, { a: [{ name: 'y' }] })).toEqual({
    a: [{ name: 'y' }],
    b: null,
  });
});
