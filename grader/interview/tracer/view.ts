import {
  formatLeaf,
  getKind,
  isName,
  joinPath,
  type Kind,
  listEntries,
  type Restorer,
} from './snapshot.ts';

/** A value at one moment, ready to be printed or compared. */
export interface View {
  readonly text: string;
  /** Like `text`, but an unchanged object from the input is named by its place, as in `pods[1]`. */
  readonly shortText: string;
  readonly isUnchanged: boolean;
  readonly kind?: Kind;
  readonly entries?: Map<unknown, View>;
}

/** Two values that are longer than this together are compared part by part. */
const maxWholeLength = 70;

export function createView(
  value: unknown,
  origins: Restorer['origins'],
  parents: unknown[] = [],
): View {
  const kind = getKind(value);
  if (!kind || kind === 'function' || parents.includes(value)) {
    const text = formatLeaf(value);
    return { text, shortText: text, isUnchanged: true };
  }
  const origin = origins.get(value);
  const items = listEntries(value as object);
  const entries = new Map<unknown, View>();
  let isUnchanged = origin?.entries.length === items.length;
  parents.push(value);
  for (const [index, [key, item]] of items.entries()) {
    const view = createView(item, origins, parents);
    const before = origin?.entries[index];
    isUnchanged &&= view.isUnchanged && before?.[0] === key && before?.[1] === item;
    if (kind !== 'object' || item !== undefined) entries.set(key, view);
  }
  parents.pop();
  const format = (field: 'text' | 'shortText') =>
    formatCollection(
      kind,
      [...entries].map(([key, view]) => [key, view[field]]),
    );
  const name = isUnchanged && kind === 'object' && origin!.path;
  return {
    text: format('text'),
    shortText: name || format('shortText'),
    isUnchanged,
    kind,
    entries,
  };
}

export function formatCollection(
  kind: Kind,
  entries: readonly (readonly [unknown, string])[],
): string {
  const items = entries
    .map(([key, text]) => {
      if (kind === 'map') return `${formatLeaf(key)} => ${text}`;
      return kind === 'object' ? `${isName(key) ? key : formatLeaf(key)}: ${text}` : text;
    })
    .join(', ');
  if (kind === 'array') return `[${items}]`;
  const prefix = { map: 'Map ', set: 'Set ', object: '', function: '' }[kind];
  return items ? `${prefix}{ ${items} }` : `${prefix}{}`;
}

/** Finds the first difference between two values. A missing entry is ''. */
export function findDifference(
  right: View | undefined,
  wrong: View | undefined,
  path: string,
): { path: string; right: string; wrong: string } | undefined {
  if (right?.shortText === wrong?.shortText) return undefined;
  const whole = { path, right: right?.shortText ?? '', wrong: wrong?.shortText ?? '' };
  if (!right?.entries || !wrong?.entries || right.kind !== wrong.kind) return whole;
  if (right.kind === 'object' && right.isUnchanged && wrong.isUnchanged) return whole;
  const isShort = whole.right.length + whole.wrong.length <= maxWholeLength;
  if (
    right.kind === 'set' ||
    (right.kind === 'array' && right.entries.size !== wrong.entries.size)
  ) {
    if (isShort || right.kind === 'set') return whole;
    return {
      path: `${path}.length`,
      right: `${right.entries.size}`,
      wrong: `${wrong.entries.size}`,
    };
  }
  for (const key of new Set([...right.entries.keys(), ...wrong.entries.keys()])) {
    const found = findDifference(
      right.entries.get(key),
      wrong.entries.get(key),
      joinPath(path, right.kind!, key),
    );
    if (found) return isShort && right.kind === 'array' ? whole : found;
  }
  return undefined;
}
