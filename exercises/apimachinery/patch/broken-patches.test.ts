import { expect, it } from 'vitest';
import { loadReferences } from '../../../cluster/client/load-references.ts';
import { TestCluster } from '../../../cluster/kubernetes/testing/test-cluster.ts';
import type { MergePatches } from './patch-object.ts';

const broken: Readonly<Record<string, () => never>> = {
  throws: () => {
    throw new TypeError('target is undefined');
  },
  'gives nothing': () => undefined as never,
  'gives an empty object': () => ({}) as never,
};

it.each(Object.entries(broken))('a part for patches that %s stops no Pods', async (_, merge) => {
  const parts = await loadReferences();
  const merges: MergePatches = { mergePatch: merge, strategicMergePatch: merge };
  const test = new TestCluster({ ...parts, 'apiserver/patch': merges });
  test.deploy('web', 2);
  test.pass(15);
  expect(test.pods.map(({ status }) => status?.phase)).toEqual(['Running', 'Running']);
  const patch = { metadata: { labels: { a: '1' } } };
  expect(() => test.you.patch('deployments', 'default', 'web', { type: 'merge', patch })).toThrow(
    expect.objectContaining({ name: 'ApiError' }),
  );
});
