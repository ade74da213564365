import type { Deployment, ReplicaSet, StringMap } from '../kubernetes.ts';
import { wantedPods } from './replica-sets.ts';

/** The ReplicaSet annotation that holds its rollout's revision number: `1`, `2` and so on. */
export const revisionAnnotation = 'deployment.kubernetes.io/revision';
/**
 * The ReplicaSet annotation that holds the Deployment's desired replica count when the size was
 * last written.
 */
export const desiredAnnotation = 'deployment.kubernetes.io/desired-replicas';
/** The ReplicaSet annotation that holds the desired replica count plus maxSurge. */
export const maxAnnotation = 'deployment.kubernetes.io/max-replicas';

/** Returns the number in an annotation, or undefined if it's missing or isn't a number. */
export function numberIn({ metadata }: ReplicaSet, annotation: string): number | undefined {
  const text = metadata?.annotations?.[annotation] ?? '';
  return /^\d+$/.test(text) ? Number(text) : undefined;
}

/** Returns the annotations to write along with a ReplicaSet's size. */
export function sizeAnnotations(deployment: Deployment, maxSurge: number): StringMap {
  const wanted = wantedPods(deployment);
  return { [desiredAnnotation]: String(wanted), [maxAnnotation]: String(wanted + maxSurge) };
}
