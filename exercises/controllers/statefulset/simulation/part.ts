import type { Pod } from 'course/kit';

/** The exercise's module. */
export type StatefulSetPart = typeof import('#exercise/controllers/statefulset');

export function podName(ordinal: number): string {
  return `db-${ordinal}`;
}

/** Returns the image tag, such as `v2`. */
export function versionOf({ spec }: Pod): string {
  return spec?.containers[0]?.image?.split(':')[1] ?? '';
}
