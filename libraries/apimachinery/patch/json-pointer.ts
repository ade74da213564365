import { isObject } from 'course/kit';
import { invalidOperationError } from './patch-errors.ts';

/**
 * Splits a JSON pointer (RFC 6901) into segments: `/metadata/labels/a~1b` becomes `metadata`,
 * `labels` and `a/b`.
 */
export function parsePointer(pointer: unknown): string[] {
  if (pointer === '') return [];
  if (typeof pointer !== 'string' || !pointer.startsWith('/') || /~(?![01])/.test(pointer))
    throw invalidOperationError(`${JSON.stringify(pointer)} is no JSON pointer`);
  const segments = pointer.slice(1).split('/');
  return segments.map((segment) => segment.replaceAll('~1', '/').replaceAll('~0', '~'));
}

/** Returns the value at a path. Throws ApiError 422 if there is none. */
export function readValue(document: unknown, segments: readonly string[]): unknown {
  let value = document;
  for (const [depth, segment] of segments.entries()) {
    if (Array.isArray(value) && parseIndex(segment, value.length) < value.length)
      value = value[parseIndex(segment, value.length)];
    else if (isObject(value) && Object.hasOwn(value, segment)) value = value[segment];
    else
      throw invalidOperationError(`${formatPointer(segments.slice(0, depth + 1))} does not exist`);
  }
  return value;
}

/**
 * Parses a segment as an index into `length` positions, or returns NaN. Like upstream, and contrary
 * to the RFC, `-1` means the last one.
 */
export function parseIndex(segment: string, length: number): number {
  if (!/^(0|-?[1-9]\d*)$/.test(segment)) return Number.NaN;
  const index = Number(segment);
  if (index < -length) return Number.NaN;
  return index < 0 ? index + length : index;
}

/** Formats a path as a quoted JSON pointer for error messages. */
export function formatPointer(segments: readonly string[]): string {
  const escaped = segments.map(
    (segment) => `/${segment.replaceAll('~', '~0').replaceAll('/', '~1')}`,
  );
  return JSON.stringify(escaped.join(''));
}
