import { expect, it } from 'vitest';
import { loadReferences } from '../../../cluster/client/load-references.ts';
import { TestCluster } from '../../../cluster/kubernetes/testing/test-cluster.ts';
import type { MergePatches } from './patch-object.ts';

const brokenMerges: Readonly<Record<string, () => never>> = {
  throws: () => {
    throw new TypeError('target is undefined');
  },
  'returns undefined': () => undefined as never,
  'returns an empty object': () => ({}) as never,
};

it.each(Object.entries(brokenMerges))(
  'Pods still run with a patch implementation that %s',
  async (_, merge) => {
    const parts = await loadReferences();
    const merges: MergePatches = { mergePatch: merge, strategicMergePatch: merge };
    const cluster = new TestCluster({ ...parts, 'apiserver/patch': merges });
    cluster.deploy('web', 2);
    cluster.advance(15);
    expect(cluster.pods.map(({ status }) => status?.phase)).toEqual(['Running', 'Running']);
    const patch = { metadata: { labels: { a: '1' } } };
    expect(() =>
      cluster.you.patch('deployments', 'default', 'web', { type: 'merge', patch }),
    ).toThrow(expect.objectContaining({ name: 'ApiError' }));
  },
);
