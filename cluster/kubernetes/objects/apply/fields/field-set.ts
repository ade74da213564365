/**
 * A set of field paths. A path is a sequence of elements, such as `f:spec` and `f:replicas`. List
 * items are `k:{"name":"web"}` or `v:"text"`.
 * Upstream: structured-merge-diff fieldpath/serialize-pe.go.
 */
export type FieldSet = ReadonlySet<string>;

/** Can't occur in a field name or in JSON. */
const separator = '\0';

/** Appends an element to a path. The root path is ''. */
export function extendPath(path: string, element: string): string {
  return path === '' ? element : `${path}${separator}${element}`;
}

/** Builds a path, as in `joinPath('f:metadata', 'f:name')`. */
export function joinPath(...elements: readonly string[]): string {
  return elements.join(separator);
}

/** Returns true if `path` is `outer` or one of its descendants. */
export function isWithin(path: string, outer: string): boolean {
  return path === outer || path.startsWith(outer + separator);
}

export function union(...sets: readonly Iterable<string>[]): FieldSet {
  return new Set(sets.flatMap((set) => [...set]));
}

export function subtract(set: FieldSet, other: FieldSet): FieldSet {
  return new Set([...set].filter((path) => !other.has(path)));
}

export function intersect(set: FieldSet, other: FieldSet): FieldSet {
  return new Set([...set].filter((path) => other.has(path)));
}

/** Returns all ancestors of the paths in a set. */
export function listAncestors(set: FieldSet): FieldSet {
  const ancestors = new Set<string>();
  for (const path of set) {
    for (
      let end = path.lastIndexOf(separator);
      end > 0;
      end = path.lastIndexOf(separator, end - 1)
    ) {
      const ancestor = path.slice(0, end);
      // Its own ancestors have been added already.
      if (ancestors.has(ancestor)) break;
      ancestors.add(ancestor);
    }
  }
  return ancestors;
}

interface FieldTree {
  [element: string]: FieldTree;
}

/**
 * Encodes a set as `fieldsV1`. A path that is in the set and also has descendants is marked with a
 * dot.
 */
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

/** Decodes `fieldsV1`. */
export function decodeFields(fields: object, path = ''): FieldSet {
  const entries = Object.entries(fields) as [string, object][];
  if (entries.length === 0) return new Set(path === '' ? [] : [path]);
  return union(
    ...entries.map(([element, inner]) =>
      element === '.' ? [path] : decodeFields(inner, extendPath(path, element)),
    ),
  );
}

/** Formats a path for display, as in `.spec.template.spec.containers[name="web"].image`. */
export function formatPath(path: string): string {
  return path.split(separator).map(formatElement).join('');
}

function formatElement(element: string): string {
  const text = element.slice(2);
  if (element.startsWith('f:')) return `.${text}`;
  if (element.startsWith('v:')) return `[=${text}]`;
  const keys = Object.entries(JSON.parse(text) as object);
  return `[${keys.map(([name, value]) => `${name}=${JSON.stringify(value)}`).join(',')}]`;
}
