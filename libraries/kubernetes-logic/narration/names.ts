import type { KubernetesObject } from 'course/kit';

/**
 * Shortens a Pod name to its unique suffix: `web-ab8af13699-x7k2p` becomes `x7k2p`. A name that
 * ends in an ordinal, such as `store-0`, stays whole.
 */
export function shortName(name: string): string {
  const suffix = name.slice(name.lastIndexOf('-') + 1);
  return /^\d{1,4}$/.test(suffix) ? name : suffix;
}

/** Returns the `shortName` of an object. */
export function shortNameOf({ metadata }: KubernetesObject): string {
  return shortName(metadata?.name ?? '');
}
