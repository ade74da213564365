import type { ApiType } from '#apimachinery';
import { kindOf } from './type-words.ts';

/** Where a value stands in an object. Only an error needs it as a text. */
export interface Place {
  /** Of the object whose field it is; undefined at the top. */
  readonly above: Place | undefined;
  /** The type of that object. */
  readonly owner: ApiType;
  readonly name: string;
  /** In a list its index, in a map its key. */
  readonly entry?: number | string;
}

/** `spec.containers[0].image` */
export function writePath({ above, name, entry }: Place): string {
  const field = above ? `${writePath(above)}.${name}` : name;
  if (entry === undefined) return field;
  return typeof entry === 'number' ? `${field}[${entry}]` : `${field}.${entry}`;
}

/** `Container.spec.containers.image`: as Go calls a field. */
export function nameGoField(place: Place): string {
  return `${kindOf(place.owner)}.${listNames(place).join('.')}`;
}

function listNames({ above, name }: Place): string[] {
  return above ? [...listNames(above), name] : [name];
}
