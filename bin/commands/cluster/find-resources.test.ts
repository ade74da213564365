import { expect, it } from 'vitest';
import type { RunningCluster } from '../../../cluster/index.ts';
import { findResources } from './find-resources.ts';

const widgets = {
  resource: 'widgets',
  singularResource: 'widget',
  responseKind: { kind: 'Widget' },
  scope: 'Namespaced',
};
const groups = ['a.example.com', 'b.example.com'].map((name) => ({
  metadata: { name },
  versions: [{ version: 'v1', resources: [widgets] }],
}));
const cluster = {
  get: async (path: string) => ({ items: path === '/apis' ? groups : [] }),
} as unknown as RunningCluster;

it('accepts a group-qualified name to tell apart resources with the same name', async () => {
  const rootsOf = async (argument: string) =>
    (await findResources(cluster, argument)).map(({ root }) => root);
  expect(await rootsOf('widgets')).toEqual(['/apis/a.example.com/v1']);
  expect(await rootsOf('widgets.b.example.com,widget.v1.b.example.com')).toEqual([
    '/apis/b.example.com/v1',
    '/apis/b.example.com/v1',
  ]);
  await expect(rootsOf('widgets.c.example.com')).rejects.toThrow('The cluster has no resource');
});
