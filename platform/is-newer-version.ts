/** Compares two versions of the course by Semantic Versioning, so 1.0.0 is newer than 1.0.0-rc.1. */
export function isNewerVersion(version: string, other: string): boolean {
  const a = parseVersion(version);
  const b = parseVersion(other);
  const order = compareLists(a.release, b.release);
  if (order !== 0) return order > 0;
  if (!b.prerelease) return false;
  return !a.prerelease || compareLists(a.prerelease, b.prerelease) > 0;
}

/** Text that isn't a version has no release numbers, which makes it older than any version. */
function parseVersion(version: string): { release: string[]; prerelease: string[] | undefined } {
  const [, release, prerelease] = /^([\d.]+)(?:-([^+]+))?/.exec(version) ?? [];
  return { release: release?.split('.') ?? [], prerelease: prerelease?.split('.') };
}

function compareLists(a: readonly string[], b: readonly string[]): number {
  const index = a.findIndex((part, at) => part !== b[at]);
  const left = a[index];
  const right = b[index];
  if (left === undefined || right === undefined) return a.length - b.length;
  return Number(left) - Number(right) || (left > right ? 1 : -1);
}
