import type { Deployment, ReplicaSet } from 'course/kit';

/** The exercise's module. */
export type RolloutPart = typeof import('#exercise/controllers/deployment-rollout');

/** Returns the image tag, such as `v2`. */
export function versionOf({ spec }: Deployment | ReplicaSet): string {
  return spec?.template?.spec?.containers[0]?.image?.split(':')[1] ?? '';
}

/** Returns the Deployment's name in the picture. */
export function formatDeployment(deployment: Deployment): string {
  return `Deployment ${versionOf(deployment)}`;
}

/** Returns the desired number of replicas. */
export function sizeOf({ spec }: Deployment | ReplicaSet): number {
  return spec?.replicas ?? 1;
}
