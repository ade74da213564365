import type { OwnerReference } from 'course/kit';
import { parse } from 'yaml';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';
import { stallsUrl } from './check.ts';

async function restore(cluster: GoalCluster, ownerReferences: OwnerReference[]): Promise<void> {
  const { data } = parse((await cluster.get('configmaps', 'backup'))!.data!.secret!);
  await cluster.create('secrets', { metadata: { name: 'supplier', ownerReferences }, data });
}

export const solution: GoalAttempt = async (cluster) => {
  const owners = (await cluster.listAt(stallsUrl)).map(({ metadata: { name, uid } }) => ({
    apiVersion: 'florist.example/v1',
    kind: 'Stall',
    name,
    uid,
  }));
  await restore(cluster, owners);
};

/** Without owners, the Secret stays forever. */
export const nearMiss: GoalAttempt = (cluster) => restore(cluster, []);

/** The calls that are shown after the solution, with their results. */
export const expectedCalls: RegExp[] = [
  /deletes the Secret supplier$/,
  /keeps the Secret supplier$/,
];
