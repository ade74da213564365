import { isObject } from 'course/kit';
import { refuseOperation } from './refusals.ts';

/** The names in a JSON pointer (RFC 6901): `/metadata/labels/a~1b` has `metadata`, `labels` and `a/b`. */
export function parsePointer(pointer: unknown): string[] {
  if (pointer === '') return [];
  if (typeof pointer !== 'string' || !pointer.startsWith('/') || /~(?![01])/.test(pointer))
    throw refuseOperation(`${JSON.stringify(pointer)} is no JSON pointer`);
  const names = pointer.slice(1).split('/');
  return names.map((name) => name.replaceAll('~1', '/').replaceAll('~0', '~'));
}

/** What a pointer leads to. Throws ApiError 422 when there is nothing. */
export function readValue(document: unknown, names: readonly string[]): unknown {
  let value = document;
  for (const [depth, name] of names.entries())
    if (Array.isArray(value) && readIndex(name, value.length) < value.length)
      value = value[readIndex(name, value.length)];
    else if (isObject(value) && Object.hasOwn(value, name)) value = value[name];
    else throw refuseOperation(`${formatPointer(names.slice(0, depth + 1))} does not exist`);
  return value;
}

/** Which of so many places in a list a name stands for, or NaN. `-1` is the last one, as upstream has it against the RFC. */
export function readIndex(name: string, places: number): number {
  if (!/^(0|-?[1-9]\d*)$/.test(name)) return Number.NaN;
  const index = Number(name);
  if (index < -places) return Number.NaN;
  return index < 0 ? index + places : index;
}

/** A pointer as people read it in an error. */
export function formatPointer(names: readonly string[]): string {
  const escaped = names.map((name) => `/${name.replaceAll('~', '~0').replaceAll('/', '~1')}`);
  return JSON.stringify(escaped.join(''));
}
