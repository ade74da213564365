import { forceDelete } from '../engine/dynamic-objects.ts';
import type { GoalRules } from '../engine/goal.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import { listTrees, treesUrl } from './trees.ts';

const north = 'orchard-north';

export const prepare: GoalRules['prepare'] = async (cluster) => {
  await cluster.waitFor(async () => (await listTrees(cluster, north)) !== undefined);
  await plant(cluster, 'orchard', 'apple');
  for (const name of ['pear', 'plum']) await plant(cluster, north, name);
  await cluster.delete('namespaces', north);
};

async function plant(cluster: GoalCluster, namespace: string, name: string): Promise<void> {
  const metadata = { name, finalizers: ['orchard.example/gardener'] };
  const body = { apiVersion: 'orchard.example/v1', kind: 'Tree', metadata };
  await cluster.request({ method: 'POST', url: treesUrl(namespace), body });
}

/** A namespace that was forced to go has left its Trees behind. */
export const leave: GoalRules['leave'] = async (cluster) => {
  for (const tree of (await listTrees(cluster, north)) ?? [])
    await forceDelete(cluster, { ...tree, url: `${treesUrl(north)}/${tree.metadata.name}` });
};

export const check: GoalRules['check'] = async (cluster) => {
  const kept = await listTrees(cluster, 'orchard');
  if (!kept?.some(({ metadata }) => metadata.name === 'apple' && !metadata.deletionTimestamp))
    return 'Something in the namespace `orchard` was deleted. Restart this goal to get it back.';
  if (await cluster.get('namespaces', north)) return `The namespace \`${north}\` still exists.`;
  if (!(await listTrees(cluster, north))?.length) return undefined;
  return `The namespace \`${north}\` is gone, but the cluster still stores objects from it.`;
};
