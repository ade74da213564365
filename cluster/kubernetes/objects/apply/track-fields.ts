import type { ManagedFieldsEntry, Unstructured } from 'course/kit';
import {
  type FieldManager,
  findChanges,
  findNewVersionError,
  releaseChanged,
  stripFields,
} from './field-manager.ts';
import { isEmpty, isFieldSet, noFields, union } from './fields/field-set.ts';
import {
  createWriter,
  findOwner,
  type Owner,
  readOwners,
  timeField,
  writeOwners,
} from './owners.ts';
import { reconcileOwners } from './reconcile-owners.ts';

/**
 * Returns `after` with its `managedFields` updated for any write other than an apply. `before` is
 * undefined for a create. Unchanged fields keep their managers and timestamps.
 * Upstream: apimachinery pkg/util/managedfields/internal/fieldmanager.go, Update.
 */
export function trackFields(
  fieldManager: FieldManager,
  before: Unstructured | undefined,
  after: Unstructured,
): Unstructured {
  const current = chooseOwners(fieldManager, before, after.metadata?.managedFields);
  // Once its `managedFields` have been cleared, an object isn't tracked again until the next apply.
  if (before && current.length === 0) return writeOwners(after, []);
  const live = before ?? fieldManager.empty;
  // Upstream lets an update go through even if it can't be tracked, and gives up on the owners.
  if (current.some((owner) => findNewVersionError(fieldManager, owner, live, after)))
    return writeOwners(after, []);
  const { owners, schema } = reconcileOwners(current, live, fieldManager);
  return writeOwners(after, transferOwnership({ ...fieldManager, schema }, owners, live, after));
}

/** Transfers the fields that a write changes to its manager, and returns the new owners. */
export function transferOwnership(
  fieldManager: FieldManager,
  current: readonly Owner[],
  before: Unstructured,
  after: Unstructured,
): Owner[] {
  const { manager, empty, subresource, now } = fieldManager;
  const changes = findChanges(fieldManager, writeOwners(before, []), writeOwners(after, []));
  const claimed = stripFields(changes.changed);
  const owners = current
    .map((owner) => releaseChanged(owner, changes))
    .filter(({ fields }) => !isEmpty(fields));
  if (isEmpty(claimed)) return owners;
  const writer = createWriter(manager, 'Update', empty.apiVersion, subresource);
  const previous = findOwner(owners, writer);
  return capUpdaters([
    ...owners.filter((owner) => owner !== previous),
    { ...writer, ...timeField(now), fields: union(previous?.fields ?? noFields, claimed) },
  ]);
}

/**
 * Returns the owners to start from. A client may set `managedFields` itself, except through a
 * subresource, and an empty list clears them.
 */
function chooseOwners(
  { subresource }: FieldManager,
  before: Unstructured | undefined,
  sent: readonly ManagedFieldsEntry[] | undefined,
): Owner[] {
  const live = readOwners(before) ?? [];
  if (subresource || !sent) return live;
  const isReset = sent.every((entry) => Object.keys(entry).length === 0) && sent.length < 2;
  if (isReset) return [];
  const owners = readOwners({ metadata: { managedFields: [...sent] } });
  return owners?.every(({ fields }) => isFieldSet(fields)) ? owners : live;
}

const maxUpdaters = 10;

/**
 * Limits the number of Update entries by merging the oldest into one entry for each API version.
 * Upstream: apimachinery pkg/util/managedfields/internal/capmanagers.go.
 */
function capUpdaters(owners: Owner[]): Owner[] {
  const updaters = owners.filter(({ operation }) => operation === 'Update');
  let excess = updaters.length - maxUpdaters;
  if (excess <= 0) return owners;
  const age = ({ time = '', manager }: Owner) => `${time} ${manager}`;
  const capped = new Set(owners);
  const oldestByVersion = new Map<string, Owner>();
  for (const owner of updaters.sort((a, b) => (age(a) < age(b) ? -1 : 1))) {
    const oldest = oldestByVersion.getOrInsert(owner.apiVersion, owner);
    if (oldest === owner || excess === 0) continue;
    const writer = createWriter('ancient-changes', 'Update', owner.apiVersion);
    const bucket = findOwner([...capped], writer) ?? oldest;
    if (bucket === owner || !capped.has(owner)) continue;
    capped.delete(bucket);
    capped.delete(owner);
    const time = owner.time && { time: owner.time };
    capped.add({ ...writer, ...time, fields: union(bucket.fields, owner.fields) });
    excess -= 1;
  }
  return [...capped];
}
