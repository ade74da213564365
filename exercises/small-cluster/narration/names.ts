import type { KubernetesObject } from 'course/kit';

/** A Pod by the end of its name, which no other has: `x7k2p` of `web-ab8af13699-x7k2p`. A Pod with an ordinal keeps its whole name: `store-0`. */
export function shortName(name: string): string {
  const end = name.slice(name.lastIndexOf('-') + 1);
  return /^\d{1,4}$/.test(end) ? name : end;
}

/** The end of an object's own name. */
export function shortNameOf({ metadata }: KubernetesObject): string {
  return shortName(metadata?.name ?? '');
}
