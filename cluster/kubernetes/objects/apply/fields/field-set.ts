/**
 * A set of field paths, in the form that `fieldsV1` stores: a tree of path elements, such as
 * `f:spec`, `k:{"name":"web"}` for a list item or `v:"text"` for a set's value. A path is in the set
 * if its node is empty or has the key `.`. The operations share the subtrees that they don't change.
 * Upstream: structured-merge-diff fieldpath/set.go and serialize.go.
 */
export interface FieldSet {
  readonly [element: string]: FieldSet;
}

export const noFields: FieldSet = {};

const self = '.';
const onlySelf: FieldSet = { [self]: noFields };

export function isEmpty(set: FieldSet): boolean {
  for (const _ in set) return false;
  return true;
}

/** Returns true if a node's own path is in the set, rather than only paths below it. */
export function isMember(node: FieldSet): boolean {
  return self in node || isEmpty(node);
}

/** Returns the elements directly below a node. */
export function listElements(node: FieldSet): string[] {
  return Object.keys(node).filter((element) => element !== self);
}

/** Builds a node from the paths below it. Returns undefined if it would contain no path. */
export function createNode(includesSelf: boolean, below: FieldSet): FieldSet | undefined {
  if (isEmpty(below)) return includesSelf ? noFields : undefined;
  return includesSelf ? { ...onlySelf, ...below } : below;
}

/** Builds a set by replacing each node directly below `set`. Undefined drops the node. */
export function mapNodes(
  set: FieldSet,
  replace: (node: FieldSet, element: string) => FieldSet | undefined,
): FieldSet {
  const result: Record<string, FieldSet> = {};
  for (const element of listElements(set)) {
    const node = replace(set[element]!, element);
    if (node) result[element] = node;
  }
  return result;
}

/** Builds a set from paths of field names, such as `metadata.labels`. */
export function toFieldSet(...paths: readonly string[]): FieldSet {
  const nest = (below: FieldSet, name: string): FieldSet => ({ [`f:${name}`]: below });
  return union(...paths.map((path) => path.split('.').reduceRight(nest, noFields)));
}

export function union(...sets: readonly FieldSet[]): FieldSet {
  return sets.reduce(unionPair, noFields);
}

function unionPair(a: FieldSet, b: FieldSet): FieldSet {
  if (isEmpty(a)) return b;
  if (isEmpty(b)) return a;
  const result = { ...a };
  for (const element in b) {
    const isShared = element !== self && element in a;
    result[element] = isShared ? combineNodes(a[element]!, b[element]!, unionPair)! : b[element]!;
  }
  return result;
}

export function subtract(set: FieldSet, other: FieldSet): FieldSet {
  const shared = Object.keys(other).filter((element) => element in set);
  if (shared.length === 0) return set;
  const result = { ...set };
  for (const element of shared) {
    const rest = element !== self && combineNodes(set[element]!, other[element]!, subtract);
    if (rest) result[element] = rest;
    else delete result[element];
  }
  return result;
}

export function intersect(set: FieldSet, other: FieldSet): FieldSet {
  const result: Record<string, FieldSet> = {};
  for (const element in other) {
    if (!(element in set)) continue;
    const node =
      element === self ? noFields : combineNodes(set[element]!, other[element]!, intersect);
    if (node) result[element] = node;
  }
  return result;
}

/** Runs a set operation on two nodes, whose own paths it sees as the element `.`. */
function combineNodes(
  a: FieldSet,
  b: FieldSet,
  operation: (a: FieldSet, b: FieldSet) => FieldSet,
): FieldSet | undefined {
  const node = operation(isEmpty(a) ? onlySelf : a, isEmpty(b) ? onlySelf : b);
  const { length } = Object.keys(node);
  if (length === 0) return undefined;
  return length === 1 && self in node ? noFields : node;
}

/** Removes the paths in `roots` and everything below them. */
export function excludeSubtrees(set: FieldSet, roots: FieldSet): FieldSet {
  return mapNodes(set, (node, element) => {
    const root = roots[element];
    if (!root) return node;
    return isMember(root) ? undefined : createNode(isMember(node), excludeSubtrees(node, root));
  });
}

/** Keeps only the paths that lead to or start with one in `roots`. `f:*` matches any element. */
export function includeSubtrees(set: FieldSet, roots: FieldSet): FieldSet {
  return mapNodes(set, (node, element) => {
    const root = roots[element] ?? roots['f:*'];
    if (!root) return undefined;
    return isMember(root) ? node : createNode(isMember(node), includeSubtrees(node, root));
  });
}

/** Returns true if a client's `fieldsV1` is well-formed. */
export function isFieldSet(value: unknown): value is FieldSet {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return false;
  return Object.entries(value).every(([element, node]) => isElement(element) && isFieldSet(node));
}

function isElement(element: string): boolean {
  if (!/^[kv]:/.test(element)) return element === self || /^[fi]:/.test(element);
  try {
    return JSON.parse(element.slice(2)) !== null;
  } catch {
    return false;
  }
}

/**
 * Formats a set's paths for display, as in `.spec.containers[name="web"].image`. As upstream, each
 * level lists its own paths before the deeper ones.
 */
export function formatPaths(set: FieldSet, prefix = ''): string[] {
  const elements = listElements(set).sort(compareElements);
  const format = (element: string) => prefix + formatElement(element);
  return [
    ...elements.filter((element) => isMember(set[element]!)).map(format),
    ...elements.flatMap((element) => formatPaths(set[element]!, format(element))),
  ];
}

/** Sorts by text, except that numeric keys, such as ports, are sorted by value. */
function compareElements(a: string, b: string): number {
  const sortKey = (element: string) =>
    element.replace(/(?<=^v:|":)\d+/g, (digits) => digits.padStart(20, '0'));
  return sortKey(a) < sortKey(b) ? -1 : 1;
}

export function formatElement(element: string): string {
  const text = element.slice(2);
  if (element.startsWith('f:')) return `.${text}`;
  if (element.startsWith('v:')) return `[=${text}]`;
  const keys = Object.entries(JSON.parse(text) as object);
  return `[${keys.map(([name, value]) => `${name}=${JSON.stringify(value)}`).join(',')}]`;
}
