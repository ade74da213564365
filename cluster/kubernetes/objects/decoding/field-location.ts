import type { ApiType } from '#apimachinery';
import { kindOf } from './type-names.ts';

/** The location of a value in an object. It's only formatted as a string when there is an error. */
export interface FieldLocation {
  /** The location of the enclosing object, or undefined at the root. */
  readonly parent: FieldLocation | undefined;
  /** The type of the enclosing object. */
  readonly owner: ApiType;
  readonly name: string;
  /** The list index or map key. */
  readonly entry?: number | string;
}

/** Formats a location as a path, such as `spec.containers[0].image`. */
export function formatFieldPath({ parent, name, entry }: FieldLocation): string {
  const field = parent ? `${formatFieldPath(parent)}.${name}` : name;
  if (entry === undefined) return field;
  return typeof entry === 'number' ? `${field}[${entry}]` : `${field}.${entry}`;
}

/** Formats a location as Go's errors do, such as `Container.spec.containers.image`. */
export function formatGoField(location: FieldLocation): string {
  return `${kindOf(location.owner)}.${listFieldNames(location).join('.')}`;
}

function listFieldNames({ parent, name }: FieldLocation): string[] {
  return parent ? [...listFieldNames(parent), name] : [name];
}
