import type { Deployment, ReplicaSet, StringMap } from '../kubernetes.ts';
import { wantedPods } from './replica-sets.ts';

/** A ReplicaSet annotation: its revision, such as `1` or `2`. */
export const revisionAnnotation = 'deployment.kubernetes.io/revision';
/** A ReplicaSet annotation: the Deployment's desired count when the size was last written. */
export const desiredAnnotation = 'deployment.kubernetes.io/desired-replicas';
/** A ReplicaSet annotation: the desired count plus maxSurge. */
export const maxAnnotation = 'deployment.kubernetes.io/max-replicas';

/** Returns the number in an annotation, or undefined if it's missing or isn't a number. */
export function getIntAnnotation({ metadata }: ReplicaSet, annotation: string): number | undefined {
  const text = metadata?.annotations?.[annotation] ?? '';
  return /^\d+$/.test(text) ? Number(text) : undefined;
}

/** Returns the annotations that record a size. */
export function sizeAnnotations(deployment: Deployment, maxSurge: number): StringMap {
  const wanted = wantedPods(deployment);
  return { [desiredAnnotation]: String(wanted), [maxAnnotation]: String(wanted + maxSurge) };
}
