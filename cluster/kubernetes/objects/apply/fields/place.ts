import type { ApiField, ApiType } from '#apimachinery';
import { findField, findFieldType, getTypeTable } from '#apimachinery';

/** What server-side apply has to know of a value because of where it stands. */
export interface Place {
  /**
   * `whole`: it has one owner. `fields`: each field has its own. `map`: so does each entry, and each can come and go.
   * `list`: likewise. `unknown`: no schema tells; an object has fields, and all else is whole.
   */
  readonly form: 'whole' | 'fields' | 'map' | 'list' | 'unknown';
  /** By which fields the entries of a list are told apart; none: by themselves. */
  readonly keys: readonly string[];
  /** The place of a field or of an entry. */
  find(name: string): Place;
}

/** The place of what has one owner. */
export const whole: Place = { form: 'whole', keys: [], find: () => whole };

/** Nobody shares what is deeper, and each path to it would be longer than the one before. */
const deepestOwned = 50;

const unknown = makeUnknown(0);

/** The place of a value of which no schema tells. `depth`: so many others are around it. */
function makeUnknown(depth: number): Place {
  const find = () => (depth < deepestOwned ? makeUnknown(depth + 1) : whole);
  return { form: 'unknown', keys: [], find };
}

const customObject: Place = {
  ...unknown,
  find: (name) =>
    name === 'metadata' ? placeOfType(getTypeTable().get('meta/v1.ObjectMeta')!) : unknown,
};

/** The place of an object of this type; of a custom resource without one. */
export function placeOfObject(type: ApiType | undefined): Place {
  return type ? placeOfType(type) : customObject;
}

function placeOfType(type: ApiType): Place {
  return {
    form: 'fields',
    keys: [],
    find: (name) => {
      const field = findField(type, name);
      return field ? placeOfField(field) : unknown;
    },
  };
}

function placeOfField(field: ApiField): Place {
  const { shape, apply } = field;
  if (apply.strategy === 'replace') return whole;
  const type = findFieldType(field);
  if (shape === 'one') return type ? placeOfType(type) : whole;
  const entry = type && !type.atomic ? placeOfType(type) : whole;
  return { form: shape, keys: apply.keys, find: () => entry };
}
