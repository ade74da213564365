import { semverPattern } from '../semver-pattern.ts';
import { fail, TypedValue } from '../values.ts';
import { compare } from './operators.ts';
import { defineEach, type Library } from './overload.ts';

/** Major, minor, patch, then the prerelease identifiers. Build metadata is never compared. */
type Semver = TypedValue<readonly (bigint | string)[]>;

const type = 'kubernetes.Semver';
const releaseParts = ['major', 'minor', 'patch'];

/**
 * CEL's version functions, as in `semver('1.2.0').isLessThan(semver('1.10.0'))`.
 * Upstream: apiserver pkg/cel/library/semverlib.go.
 */
export const semverFunctions: Library = {
  ...defineEach(['string', 'string, bool'], (parameters) => ({
    [`semver(${parameters}) ${type}`]: (text: string, isLenient?: boolean) =>
      toSemver(isLenient ? normalize(text) : text),
    [`isSemver(${parameters}) bool`]: (text: string, isLenient?: boolean) =>
      semverPattern.test(isLenient ? normalize(text) : text),
  })),
  ...defineEach([...releaseParts.entries()], ([i, name]) => ({
    [`.${name}(${type}) int`]: ({ value }: Semver) => value[i]!,
  })),
  [`.isLessThan(${type}, ${type}) bool`]: (a: Semver, b: Semver) => compareVersions(a, b) < 0,
  [`.isGreaterThan(${type}, ${type}) bool`]: (a: Semver, b: Semver) => compareVersions(a, b) > 0,
  [`.compareTo(${type}, ${type}) int`]: (a: Semver, b: Semver) => BigInt(compareVersions(a, b)),
};

export function toSemver(text: string): Semver {
  const [, ...groups] = semverPattern.exec(text) ?? fail(describeInvalidVersion(text));
  const parts = groups.flatMap((group) => group?.split('.') ?? []);
  return new TypedValue(
    type,
    parts.map((part) => (/^\d+$/.test(part) ? BigInt(part) : part)),
  );
}

function describeInvalidVersion(text: string): string {
  return text.split('.').length < releaseParts.length
    ? 'No Major.Minor.Patch elements found'
    : `Invalid semantic version "${text}"`;
}

/** Turns `v1.02` into `1.2.0`. */
function normalize(text: string): string {
  const [major = '', minor = '0', patch = '0', ...rest] = text.replace(/^v/, '').split('.');
  return [...[major, minor, patch].map((part) => part.replace(/^0+(?=\d)/, '')), ...rest].join('.');
}

function compareVersions({ value: a }: Semver, { value: b }: Semver): number {
  const shared = Math.min(a.length, b.length);
  const i = a.slice(0, shared).findIndex((part, j) => part !== b[j]);
  // A release comes after its prereleases, but `rc` comes before `rc.1`.
  if (i < 0) return Math.sign(a.length - b.length) * (shared === releaseParts.length ? -1 : 1);
  if (typeof a[i] === typeof b[i]) return compare(a[i]!, b[i]!);
  return typeof a[i] === 'bigint' ? -1 : 1;
}
