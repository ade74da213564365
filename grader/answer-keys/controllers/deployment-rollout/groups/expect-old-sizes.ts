import {
  availablePods,
  byAge,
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
  const start = `With ${desired} desired and maxUnavailable ${maxUnavailable}, minAvailable is ${needed}. The budget is ${sumOf(olds, sizeOf)} (old sizes) + ${availablePods(newSet)} (new, available) - ${needed} = ${budget}`;
  if (budget <= 0) return `${start}, so nothing shrinks`;
  const sizes = new Map(olds.toSorted(byAge).map((set) => [set, sizeOf(set)]));
  const broken = describeRemovals(sizes, budget, (set) => sizeOf(set) - availablePods(set));
  const available = sumOf([newSet, ...olds], availablePods);
  const healthy = describeRemovals(sizes, available - needed, (set) => sizes.get(set)!);
  const first = broken ? `It removes unavailable Pods: ${broken}` : 'No old Pod is unavailable';
  return `${start}. ${first}. Of the ${available} available Pods, ${healthy ? `these go: ${healthy}` : 'none may go'}`;
}

const maxListedSets = 3;

/** Takes up to `count` Pods out of `sizes`, in order, and says how many each ReplicaSet loses. */
function describeRemovals(
  sizes: Map<ReplicaSet, number>,
  count: number,
  limit: (set: ReplicaSet) => number,
): string {
  const removals: string[] = [];
  let left = count;
  for (const [set, size] of sizes) {
    const removed = Math.min(left, limit(set));
    if (removed <= 0) continue;
    left -= removed;
    sizes.set(set, size - removed);
    removals.push(`${removed} from \`${replicaSetName(set)}\``);
  }
  const rest = removals.length > maxListedSets ? ', and so on' : '';
  return removals.slice(0, maxListedSets).join(', then ') + rest;
}

function describeOldSet(set: ReplicaSet): string {
  return `${describeReplicaSet(set)}, created at ${set.metadata?.creationTimestamp?.slice(11, 19)}`;
}
