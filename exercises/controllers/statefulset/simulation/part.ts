import type { Pod } from 'course/kit';
import type * as Exercise from '#exercise/controllers/statefulset';

/** The exports of the exercise's module that this simulation uses. */
export type StatefulSetPart = Pick<typeof Exercise, 'planPods' | 'revisionFor'>;

export function podName(ordinal: number): string {
  return `db-${ordinal}`;
}

/** Returns the image tag, such as `v2`. */
export function versionOf({ spec }: Pod): string {
  return spec?.containers[0]?.image?.split(':')[1] ?? '';
}
