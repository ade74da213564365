import type { FieldError } from 'course/kit';
import { invalidValue } from '#apimachinery';

/** Says whether a path has `..` between its slashes, so that it can lead out of its folder. */
export function hasBacksteps(path: string): boolean {
  return path.split('/').includes('..');
}

/** What is wrong with a path of a machine. Upstream: upstream validatePathNoBacksteps. */
export function checkBacksteps(field: string, path: string): FieldError[] {
  return hasBacksteps(path) ? [invalidValue(field, path, "must not contain '..'")] : [];
}

/** What is wrong with a path inside a volume. Upstream: upstream validateLocalDescendingPath. */
export function checkInnerPath(field: string, path: string): FieldError[] {
  const isAbsolute = path.startsWith('/');
  return [
    ...(isAbsolute ? [invalidValue(field, path, 'must be a relative path')] : []),
    ...checkBacksteps(field, path),
  ];
}

/** The same for a file that the kubelet writes there. Upstream: upstream ValidateLocalNonReservedPath. */
export function checkWrittenPath(field: string, path: string): FieldError[] {
  const isReserved = path.startsWith('..') && !path.startsWith('../');
  return [
    ...checkInnerPath(field, path),
    ...(isReserved ? [invalidValue(field, path, "must not start with '..'")] : []),
  ];
}
