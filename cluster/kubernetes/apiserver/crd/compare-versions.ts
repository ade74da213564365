const stabilities = ['alpha', 'beta', undefined];

/**
 * Orders versions of an API so that the one that clients should take comes first: `v2`, `v1`, `v1beta1`, `v1alpha1`, and then all
 * other names. Upstream: apimachinery pkg/version/helpers.go, CompareKubeAwareVersionStrings.
 */
export function compareVersions(a: string, b: string): number {
  const [ranksA, ranksB] = [rankVersion(a), rankVersion(b)];
  for (const [i, rank] of ranksA.entries()) if (rank !== ranksB[i]) return ranksB[i]! - rank;
  return a === b ? 0 : a < b ? -1 : 1;
}

/** How stable it is, then its numbers. */
function rankVersion(version: string): [number, number, number] {
  const found = /^v(\d+)(?:(alpha|beta)(\d+))?$/.exec(version);
  if (!found) return [-1, 0, 0];
  const [, major, stability, minor = '0'] = found;
  return [stabilities.indexOf(stability), Number(major), Number(minor)];
}
