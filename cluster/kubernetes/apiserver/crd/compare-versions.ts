const stabilities = ['alpha', 'beta', undefined];

/**
 * Sorts API versions from most to least preferred: `v2`, `v1`, `v1beta1`, `v1alpha1`, then any
 * other names.
 * Upstream: apimachinery pkg/version/helpers.go, CompareKubeAwareVersionStrings.
 */
export function compareVersions(a: string, b: string): number {
  const ranksA = rankVersion(a);
  const ranksB = rankVersion(b);
  for (const [i, rank] of ranksA.entries()) {
    if (rank !== ranksB[i]) return ranksB[i]! - rank;
  }
  return a === b ? 0 : a < b ? -1 : 1;
}

/** Returns a version's stability, major number and minor number. */
function rankVersion(version: string): [number, number, number] {
  const match = /^v(\d+)(?:(alpha|beta)(\d+))?$/.exec(version);
  if (!match) return [-1, 0, 0];
  const [, major, stability, minor = '0'] = match;
  return [stabilities.indexOf(stability), Number(major), Number(minor)];
}
