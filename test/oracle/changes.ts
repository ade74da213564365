import { isDeepStrictEqual } from 'node:util';

/**
 * New values keyed by path, such as `spec.ports[0].name` or `metadata.labels["a.b/c"]`. `null`
 * removes a field, and `$null` stands for JSON null.
 */
export type Changes = Readonly<Record<string, unknown>>;

/** A JSON object or array. */
export type Tree = Record<string, unknown>;

export function isTree(value: unknown): value is Tree {
  return typeof value === 'object' && value !== null;
}

/** Returns the path of a field or item of `parent`, whose own path is `path`. */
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
  return splitPath(path).reduce(
    (current, step) => (isTree(current) ? current[step] : undefined),
    value,
  );
}

/** Returns a copy with the changes applied, creating missing parents as needed. */
export function applyChanges<T>(value: T, changes: Changes = {}): T {
  const entries = Object.entries(changes);
  return entries.reduce(
    (current, [path, newValue]) => setAtPath(current, splitPath(path), newValue) as T,
    value,
  );
}

function setAtPath(
  current: unknown,
  [step, ...rest]: (string | number)[],
  newValue: unknown,
): unknown {
  if (step === undefined) return newValue === '$null' ? null : newValue;
  if (newValue === null && !isTree(current)) return current;
  const isRemoved = newValue === null && rest.length === 0;
  if (typeof step === 'number') {
    const items = Array.isArray(current) ? [...current] : [];
    items.splice(step, 1, ...(isRemoved ? [] : [setAtPath(items[step], rest, newValue)]));
    return items;
  }
  const fields = { ...(current as Tree) };
  if (isRemoved) delete fields[step];
  else fields[step] = setAtPath(fields[step], rest, newValue);
  return fields;
}

/**
 * Returns the changes that turn `before` into `after`. An array whose length differs is replaced
 * entirely.
 */
export function findChanges(before: unknown, after: unknown, path = ''): Changes {
  if (isDeepStrictEqual(before, after)) return {};
  const lengthOf = (tree: Tree) => (Array.isArray(tree) ? tree.length : -1);
  if (!isTree(before) || !isTree(after) || lengthOf(before) !== lengthOf(after))
    return { [path]: after === null ? '$null' : (after ?? null) };
  const keys = [...new Set([...Object.keys(before), ...Object.keys(after)])].sort();
  const changesByKey = keys.map((key) =>
    findChanges(before[key], after[key], joinPath(path, after, key)),
  );
  return Object.assign({}, ...changesByKey);
}

/** Recursively lists every field and item in a value, with its path. */
export function listFields(value: unknown, path = ''): [path: string, value: unknown][] {
  if (!isTree(value)) return [];
  return Object.entries(value).flatMap(([key, inner]): [string, unknown][] => {
    const fieldPath = joinPath(path, value, key);
    return [[fieldPath, inner], ...listFields(inner, fieldPath)];
  });
}
