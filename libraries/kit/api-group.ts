import type { Unstructured } from './kubernetes.ts';

/** Returns an object's API group: `apps` for `apps/v1`, or '' for `v1`. */
export function groupOf({ apiVersion = '' }: Unstructured): string {
  return apiVersion.includes('/') ? apiVersion.slice(0, apiVersion.indexOf('/')) : '';
}
