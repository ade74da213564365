import type { FieldError } from 'course/kit';
import { invalidValue } from '#apimachinery';

/** Reports whether a path has a `..` segment, which could escape its directory. */
export function hasBacksteps(path: string): boolean {
  return path.split('/').includes('..');
}

/**
 * Validates a host path.
 * Upstream: validatePathNoBacksteps.
 */
export function validatePathNoBacksteps(field: string, path: string): FieldError[] {
  return hasBacksteps(path) ? [invalidValue(field, path, "must not contain '..'")] : [];
}

/**
 * Validates a path inside a volume.
 * Upstream: validateLocalDescendingPath.
 */
export function validateLocalDescendingPath(field: string, path: string): FieldError[] {
  const isAbsolute = path.startsWith('/');
  return [
    ...(isAbsolute ? [invalidValue(field, path, 'must be a relative path')] : []),
    ...validatePathNoBacksteps(field, path),
  ];
}

/**
 * Validates the path of a file that the kubelet writes into a volume.
 * Upstream: ValidateLocalNonReservedPath.
 */
export function validateLocalNonReservedPath(field: string, path: string): FieldError[] {
  const isReserved = path.startsWith('..') && !path.startsWith('../');
  return [
    ...validateLocalDescendingPath(field, path),
    ...(isReserved ? [invalidValue(field, path, "must not start with '..'")] : []),
  ];
}
