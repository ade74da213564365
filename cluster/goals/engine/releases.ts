import { parseAllDocuments } from 'yaml';
import { ClusterApi } from '../../addons/helm/cluster/cluster-api.ts';
import type { Release } from '../../addons/helm/releases/release.ts';
import { ReleaseStore } from '../../addons/helm/releases/release-store.ts';
import type { GoalCluster } from './goal-cluster.ts';

/** Lists the successful revisions of a Helm release, newest first. */
export async function listRevisions(cluster: GoalCluster, name: string): Promise<Release[]> {
  const store = new ReleaseStore(new ClusterApi(cluster.connection), cluster.namespace);
  const revisions = await store.list(name);
  return revisions.filter(({ info }) => info.status === 'deployed' || info.status === 'superseded');
}

/** Finds an object in a revision's rendered manifest. */
export function findInManifest<T>(
  revision: Pick<Release, 'manifest'> | undefined,
  kind: string,
  name: string,
): T | undefined {
  return parseAllDocuments(revision?.manifest ?? '')
    .map((document) => document.toJS())
    .find((each) => each?.kind === kind && each.metadata?.name === name);
}
