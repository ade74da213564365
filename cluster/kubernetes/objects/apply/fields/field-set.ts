/**
 * Paths to fields of an object: `f:spec`, then `f:replicas`. Entries of lists are `k:{"name":"web"}` or `v:"text"`.
 * Upstream: structured-merge-diff fieldpath/serialize-pe.go.
 */
export type FieldSet = ReadonlySet<string>;

/** No name and no JSON text contains it. */
const separator = '\0';

/** The path to what stands below another. The object itself is ''. */
export function extendPath(path: string, element: string): string {
  return path === '' ? element : `${path}${separator}${element}`;
}

/** The path to a field: `joinPath('f:metadata', 'f:name')`. */
export function joinPath(...elements: readonly string[]): string {
  return elements.join(separator);
}

/** Whether a path leads to another one or below it. */
export function isWithin(path: string, outer: string): boolean {
  return path === outer || path.startsWith(outer + separator);
}

export function unite(...sets: readonly Iterable<string>[]): FieldSet {
  return new Set(sets.flatMap((set) => [...set]));
}

export function subtract(set: FieldSet, other: FieldSet): FieldSet {
  return new Set([...set].filter((path) => !other.has(path)));
}

export function intersect(set: FieldSet, other: FieldSet): FieldSet {
  return new Set([...set].filter((path) => other.has(path)));
}

/** All that the paths of a set lead through. */
export function listAncestors(set: FieldSet): FieldSet {
  const ancestors = new Set<string>();
  for (const path of set)
    for (
      let end = path.lastIndexOf(separator);
      end > 0;
      end = path.lastIndexOf(separator, end - 1)
    ) {
      const ancestor = path.slice(0, end);
      // Then those above it are known, too.
      if (ancestors.has(ancestor)) break;
      ancestors.add(ancestor);
    }
  return ancestors;
}

interface FieldTree {
  [element: string]: FieldTree;
}

/** A set as it stands in `fieldsV1`. What is a path itself and has others below it is marked by a dot. */
export function encodeFields(set: FieldSet): object {
  const root: FieldTree = {};
  const ancestors = listAncestors(set);
  for (const path of [...set].sort()) {
    let tree = root;
    for (const element of path.split(separator)) {
      tree[element] ??= {};
      tree = tree[element];
    }
    if (ancestors.has(path)) tree['.'] = {};
  }
  return root;
}

/** Reads `fieldsV1`. */
export function decodeFields(fields: object, path = ''): FieldSet {
  const entries = Object.entries(fields) as [string, object][];
  if (entries.length === 0) return new Set(path === '' ? [] : [path]);
  return unite(
    ...entries.map(([element, inner]) =>
      element === '.' ? [path] : decodeFields(inner, extendPath(path, element)),
    ),
  );
}

/** A path for people: `.spec.template.spec.containers[name="web"].image`. */
export function tellPath(path: string): string {
  return path.split(separator).map(tellElement).join('');
}

function tellElement(element: string): string {
  const text = element.slice(2);
  if (element.startsWith('f:')) return `.${text}`;
  if (element.startsWith('v:')) return `[=${text}]`;
  const keys = Object.entries(JSON.parse(text) as object);
  return `[${keys.map(([name, value]) => `${name}=${JSON.stringify(value)}`).join(',')}]`;
}
