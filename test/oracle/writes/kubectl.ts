import { readPath, type Tree } from '../changes.ts';
import { createThreeWayPatch, isMap, mergeTrees } from './patches.ts';

export const clientSideManager = 'kubectl-client-side-apply';
export const serverSideManager = 'kubectl';

const annotation = 'kubectl.kubernetes.io/last-applied-configuration';

/** Returns the object that `kubectl apply` creates: the manifest, and a copy in an annotation. */
export function addLastApplied(manifest: Tree): Tree {
  const annotations = readPath(manifest, 'metadata.annotations') ?? {};
  const copy = mergeTrees(manifest, { metadata: { annotations } });
  const text = JSON.stringify(copy, (_, value) => (isMap(value) ? sortKeys(value) : value));
  return mergeTrees(manifest, { metadata: { annotations: { [annotation]: `${text}\n` } } });
}

function sortKeys(tree: Tree): Tree {
  return Object.fromEntries(Object.entries(tree).sort(([a], [b]) => (a < b ? -1 : 1)));
}

/** Returns the patch that `kubectl apply` sends for an existing object. */
export function createApplyPatch(manifest: Tree, current: Tree, isStrategic: boolean): Tree {
  const lastApplied = readPath(current, `metadata.annotations["${annotation}"]`);
  const original = JSON.parse(`${lastApplied ?? '{}'}`);
  return createThreeWayPatch(original, addLastApplied(manifest), current, isStrategic);
}

/**
 * Returns the JSON patch that hands client-side apply's fields to the server-side manager.
 * Upstream: client-go util/csaupgrade.
 */
export function createMigrationPatch(current: Tree): Tree[] {
  const entries = (readPath(current, 'metadata.managedFields') ?? []) as Tree[];
  const old = entries.filter((each) => each.manager === clientSideManager);
  const target = entries.find((each) => each.manager === serverSideManager) ?? old[0];
  const migrate = (entry: Tree) => ({
    ...entry,
    manager: serverSideManager,
    operation: 'Apply',
    fieldsV1: mergeTrees(
      entry.fieldsV1 as Tree,
      (old.find((each) => each.apiVersion === entry.apiVersion)?.fieldsV1 ?? {}) as Tree,
    ),
  });
  const value = entries
    .map((each) => (each === target ? migrate(each) : each))
    .filter((each) => each.manager !== clientSideManager);
  return [
    { op: 'replace', path: '/metadata/managedFields', value },
    { op: 'replace', path: '/metadata/resourceVersion', value: '$resourceVersion' },
  ];
}
