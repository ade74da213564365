import type { Taint, Toleration } from '../kubernetes.ts';

/** Reports whether a toleration tolerates a taint. See `scheduler/taints-tolerations`. */
export type TolerationMatcher = (toleration: Toleration, taint: Taint) => boolean;

/**
 * Returns a Pod's tolerations plus the defaults that the apiserver adds on creation. They tolerate a not-ready or
 * unreachable node for 300 seconds, unless the Pod has its own toleration for that.
 * Upstream: kubernetes v1.32, plugin/pkg/admission/defaulttolerationseconds/admission.go.
 */
export function defaultTolerations(tolerations: readonly Toleration[] | undefined): Toleration[] {
  const existing = tolerations ?? [];
  const keys = ['node.kubernetes.io/not-ready', 'node.kubernetes.io/unreachable'];
  const missing = keys.filter((taintKey) => !existing.some((each) => coversTaint(each, taintKey)));
  const added = missing.map((key) => ({
    key,
    operator: 'Exists',
    effect: 'NoExecute',
    tolerationSeconds: 300,
  }));
  return [...existing, ...added];
}

/** A toleration with no key matches every key, and one with no effect matches every effect. */
function coversTaint({ key, effect }: Toleration, taintKey: string): boolean {
  return (!key || key === taintKey) && (!effect || effect === 'NoExecute');
}

/**
 * Returns how many milliseconds a Pod with these tolerations may stay despite these taints, or undefined for forever.
 * Upstream: kubernetes v1.32, pkg/controller/tainteviction/taint_eviction.go, processPodOnNode and getMinTolerationTime.
 */
export function evictionDelayMs(
  tolerations: readonly Toleration[] | undefined,
  taints: readonly Taint[] | undefined,
  tolerates: TolerationMatcher,
): number | undefined {
  const matching = (taints ?? [])
    .filter(({ effect }) => effect === 'NoExecute')
    .map((taint) => tolerations?.find((toleration) => tolerates(toleration, taint)));
  if (matching.includes(undefined)) return 0;
  const seconds = matching.flatMap((toleration) => toleration?.tolerationSeconds ?? []);
  return seconds.length === 0 ? undefined : Math.max(0, Math.min(...seconds)) * 1000;
}
