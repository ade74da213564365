import { isDeepStrictEqual } from 'node:util';
import { isTree, type Tree } from '../changes.ts';

/** The keys by which strategic merge patches merge lists. The sequences write no other such list. */
const mergeKeys: Readonly<Record<string, readonly string[]>> = {
  containers: ['name'],
  env: ['name'],
  volumes: ['name'],
  secrets: ['name'],
  ports: ['containerPort', 'port'],
  conditions: ['type'],
  ownerReferences: ['uid'],
};

export function isMap(value: unknown): value is Tree {
  return isTree(value) && !Array.isArray(value);
}

/** Merges maps recursively, and replaces everything else. Nulls are kept. */
export function mergeTrees(base: Tree, changes: Tree): Tree {
  const result = { ...base };
  for (const [name, value] of Object.entries(changes)) {
    const old = base[name];
    result[name] = isMap(old) && isMap(value) ? mergeTrees(old, value) : value;
  }
  return result;
}

/**
 * Returns the patch that `kubectl apply` sends: it deletes what left the manifest since `original`,
 * and sets whatever differs from the `current` object.
 */
export function createThreeWayPatch(
  original: Tree,
  modified: Tree,
  current: Tree,
  isStrategic: boolean,
): Tree {
  const patch: Tree = {};
  for (const name of Object.keys(original)) {
    if (!(name in modified)) patch[name] = null;
  }
  for (const [name, value] of Object.entries(modified)) {
    const last = original[name];
    const live = current[name];
    const lastItems = Array.isArray(last) ? last : [];
    if (isMap(value) && isMap(live)) {
      const inner = createThreeWayPatch(isMap(last) ? last : {}, value, live, isStrategic);
      if (Object.keys(inner).length === 0) continue;
      patch[name] = isStrategic && name === 'strategy' ? retainKeys(inner, value) : inner;
    } else if (isDeepStrictEqual(value, live)) {
    } else if (!isStrategic || !Array.isArray(value) || !Array.isArray(live)) {
      patch[name] = value;
    } else if (name === 'finalizers') {
      Object.assign(patch, diffSet(name, lastItems, value, live));
    } else {
      Object.assign(patch, diffList(name, lastItems, value, live));
    }
  }
  return patch;
}

function retainKeys(patch: Tree, modified: Tree): Tree {
  const names = Object.keys(modified).filter((name) => modified[name] !== null);
  return names.length > 0 ? { ...patch, $retainKeys: names.sort() } : patch;
}

function diffSet(name: string, original: unknown[], modified: unknown[], current: unknown[]): Tree {
  const added = modified.filter((item) => !current.includes(item));
  const deleted = original.filter((item) => !modified.includes(item));
  return {
    ...(modified.length > 0 && { [`$setElementOrder/${name}`]: modified }),
    ...(added.length > 0 && { [name]: added }),
    ...(deleted.length > 0 && { [`$deleteFromPrimitiveList/${name}`]: deleted }),
  };
}

function diffList(name: string, original: Tree[], modified: Tree[], current: Tree[]): Tree {
  const key = mergeKeys[name]?.find((each) => current.some((item) => each in item));
  if (!key) return { [name]: modified };
  const findIn = (items: Tree[], item: Tree) => items.find((each) => each[key] === item[key]);
  const changed = modified.flatMap((item) => {
    const live = findIn(current, item);
    if (!live) return [item];
    const patch = createThreeWayPatch(findIn(original, item) ?? {}, item, live, true);
    if (Object.keys(patch).length === 0) return [];
    return [{ ...(name === 'volumes' ? retainKeys(patch, item) : patch), [key]: item[key] }];
  });
  const deleted = original
    .filter((item) => !findIn(modified, item))
    .map((item) => ({ $patch: 'delete', [key]: item[key] }));
  const items = [...changed, ...deleted];
  const order = modified.map((item) => ({ [key]: item[key] }));
  return {
    ...(order.length > 0 && { [`$setElementOrder/${name}`]: order }),
    ...(items.length > 0 && { [name]: items }),
  };
}
