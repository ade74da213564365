import { isDeepStrictEqual } from 'node:util';

/** New values by their paths: `spec.ports[0].name`, `metadata.labels["a.b/c"]`. `null` takes a field out, and `$null` is JSON's null. */
export type Changes = Readonly<Record<string, unknown>>;

/** An object or a list of JSON. */
export type Tree = Record<string, unknown>;

export function isTree(value: unknown): value is Tree {
  return typeof value === 'object' && value !== null;
}

/** The path of a field or an item of `parent`, which is at `path`. */
export function joinPath(path: string, parent: Tree, key: string): string {
  if (Array.isArray(parent)) return `${path}[${key}]`;
  if (!/^[\w$-]+$/.test(key)) return `${path}[${JSON.stringify(key)}]`;
  return path ? `${path}.${key}` : key;
}

function splitPath(path: string): (string | number)[] {
  const steps = path.match(/\["(?:[^"\\]|\\.)*"\]|\[\d+\]|[^.[]+/g) ?? [];
  return steps.map((step) => (step.startsWith('[') ? JSON.parse(step)[0] : step));
}

export function readPath(value: unknown, path: string): unknown {
  return splitPath(path).reduce((at, step) => (isTree(at) ? at[step] : undefined), value);
}

/** A copy with the changes. What is missing on the way to a field is made. */
export function applyChanges<T>(value: T, changes: Changes = {}): T {
  const entries = Object.entries(changes);
  return entries.reduce((at, [path, next]) => change(at, splitPath(path), next) as T, value);
}

function change(at: unknown, [step, ...rest]: (string | number)[], next: unknown): unknown {
  if (step === undefined) return next === '$null' ? null : next;
  if (next === null && !isTree(at)) return at;
  const isRemoved = next === null && rest.length === 0;
  if (typeof step === 'number') {
    const items = Array.isArray(at) ? [...at] : [];
    items.splice(step, 1, ...(isRemoved ? [] : [change(items[step], rest, next)]));
    return items;
  }
  const fields = { ...(at as Tree) };
  if (isRemoved) delete fields[step];
  else fields[step] = change(fields[step], rest, next);
  return fields;
}

/** The changes that make `after` of `before`. A list of another length changes as a whole. */
export function findChanges(before: unknown, after: unknown, path = ''): Changes {
  if (isDeepStrictEqual(before, after)) return {};
  const lengthOf = (tree: Tree) => (Array.isArray(tree) ? tree.length : -1);
  if (!isTree(before) || !isTree(after) || lengthOf(before) !== lengthOf(after))
    return { [path]: after === null ? '$null' : (after ?? null) };
  const keys = [...new Set([...Object.keys(before), ...Object.keys(after)])].sort();
  const found = keys.map((key) => findChanges(before[key], after[key], joinPath(path, after, key)));
  return Object.assign({}, ...found);
}

/** Each field and item below a value, with its path. */
export function listFields(value: unknown, path = ''): [path: string, value: unknown][] {
  if (!isTree(value)) return [];
  return Object.entries(value).flatMap(([key, inner]): [string, unknown][] => {
    const at = joinPath(path, value, key);
    return [[at, inner], ...listFields(inner, at)];
  });
}
