import { parseAllDocuments } from 'yaml';
import { ClusterApi } from '../../addons/helm/cluster/cluster-api.ts';
import type { Release } from '../../addons/helm/releases/release.ts';
import { ReleaseStore } from '../../addons/helm/releases/release-store.ts';
import type { GoalCluster } from './goal-cluster.ts';

/** The revisions of a Helm release that have worked, the newest first. */
export async function listRevisions(cluster: GoalCluster, name: string): Promise<Release[]> {
  const store = new ReleaseStore(new ClusterApi(cluster.connection), cluster.namespace);
  const all = await store.list(name);
  return all.filter(({ info }) => info.status === 'deployed' || info.status === 'superseded');
}

/** An object as the chart has made it for this revision. */
export function findReleased<T>(
  revision: Release | undefined,
  kind: string,
  name: string,
): T | undefined {
  return parseAllDocuments(revision?.manifest ?? '')
    .map((document) => document.toJS())
    .find((each) => each?.kind === kind && each.metadata?.name === name);
}
