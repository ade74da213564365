import { type Client, controllerOf, type Stored } from 'course/kit';
import { claimObjects } from '#small-cluster';

/**
 * Adopts the ControllerRevisions that an earlier workload has orphaned. Otherwise they would hold the names that this one needs.
 * Upstream: kubernetes pkg/controller/statefulset/stateful_set.go, adoptOrphanRevisions.
 */
export function adoptRevisions(client: Client, workload: Stored): void {
  const { items } = client.list('controllerrevisions', workload.metadata.namespace);
  const orphans = items.filter((revision) => !controllerOf(revision));
  claimObjects(client, 'controllerrevisions', workload, orphans);
}
