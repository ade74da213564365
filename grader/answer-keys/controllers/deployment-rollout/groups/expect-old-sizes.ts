import {
  availablePods,
  type Deployment,
  type ReplicaSet,
  replicaSetName,
  sizeOf,
  sumOf,
} from 'course/kit';
import { expect } from 'vitest';
import { oldReplicaSetSizes } from '#exercise/controllers/deployment-rollout';
import { fencePosts } from '#reference/controllers/deployment-rollout';
import { attachCalls } from '#suite';
import { describeCall, describeDeployment, describeReplicaSet } from '../describe.ts';
import { applySizes, createDeployment, type DeploymentOptions } from '../objects.ts';

export const oldSizes = "Compared: each old ReplicaSet's size, with your result applied";

/** Checks `oldReplicaSetSizes`. ReplicaSets that its result omits keep their size. */
export function expectOldSizes(
  rules: string,
  options: DeploymentOptions,
  [newSet, ...olds]: [ReplicaSet, ...ReplicaSet[]],
  expected: Record<string, number>,
): void {
  const deployment = createDeployment(options);
  const names = olds.map(({ metadata }) => metadata?.name).join(', ');
  const lines = [
    ...olds.map(olds.length > 1 ? describeOldSet : describeReplicaSet),
    describeReplicaSet(newSet),
    describeDeployment(deployment),
  ];
  attachCalls(() => [describeCall(`oldReplicaSetSizes(web, young, [${names}])`, lines)]);
  const sizes = applySizes(oldReplicaSetSizes(deployment, newSet, olds), olds);
  const hasGrown = olds.some((set) => sizes[replicaSetName(set)]! > sizeOf(set));
  const growth = hasGrown ? "An old ReplicaSet grew, but you can't remove fewer than 0 Pods. " : '';
  expect(
    sizes,
    `${rules}: ${growth}${explainOldSizes(deployment, newSet, olds)}. ${oldSizes}`,
  ).toEqual(expected);
}

function explainOldSizes(deployment: Deployment, newSet: ReplicaSet, olds: ReplicaSet[]): string {
  const desired = deployment.spec?.replicas ?? 1;
  const { maxUnavailable } = fencePosts(deployment);
  const needed = desired - maxUnavailable;
  const budget = sumOf(olds, sizeOf) + availablePods(newSet) - needed;
  const start = `With minAvailable ${desired} - ${maxUnavailable} = ${needed}, the budget is ${sumOf(olds, sizeOf)} old + ${availablePods(newSet)} new - ${needed} = ${budget}`;
  if (budget <= 0) return `${start}, so nothing shrinks`;
  const broken = sumOf(olds, (set) => Math.max(0, sizeOf(set) - availablePods(set)));
  const available = sumOf([newSet, ...olds], availablePods);
  const first =
    broken > 0
      ? `so ${Math.min(broken, budget)} of ${broken} unavailable old Pods go`
      : 'and no old Pod is unavailable';
  const oldestFirst = olds
    .map(({ metadata }) => [metadata?.creationTimestamp, metadata?.name])
    .sort()
    .map(([, name]) => name);
  const order = olds.length > 1 ? `. Oldest first, the order is ${oldestFirst.join(', ')}` : '';
  return `${start}, ${first}. Of the ${available} available Pods, ${available > needed ? `${available} - ${needed} = ${available - needed}` : 'none'} may go${order}`;
}

function describeOldSet(set: ReplicaSet): string {
  return `${describeReplicaSet(set)}, created at ${set.metadata?.creationTimestamp?.slice(11, 19)}`;
}
