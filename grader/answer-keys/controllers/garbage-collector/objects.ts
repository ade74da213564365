import type { ConfigMap, OwnerReference } from 'course/kit';

/** What matters of an object. */
export interface Facts {
  /** Its owners: `a`, `secret/a`, `a#2` for the second object with this name, `!a` if it blocks the deletion of this owner, `^a` for its controller. */
  readonly owners?: readonly string[];
  readonly isDeleted?: boolean;
  readonly finalizers?: readonly string[];
}

/** An object that is being deleted in the foreground. */
export const waiting: Facts = { isDeleted: true, finalizers: ['foregroundDeletion'] };

/** An object that is being deleted, and whose dependents stay. */
export const orphaning: Facts = { isDeleted: true, finalizers: ['orphan'] };

/** Objects with these names and the same owners. */
export function dependents(
  names: readonly string[],
  owners: readonly string[],
): Readonly<Record<string, Facts>> {
  return Object.fromEntries(names.map((name) => [name, { owners }]));
}

/** A reference to the object `a`: from `a`, or from `!a` one that blocks its deletion, from `^a` one to a controller. `secret/a` is a Secret. */
export function refer(text: string): OwnerReference {
  const path = text.replace(/[!^]/g, '');
  const kind = path.startsWith('secret/') ? 'Secret' : 'ConfigMap';
  const name = nameOf(path.replace('secret/', ''));
  return {
    apiVersion: 'v1',
    kind,
    name,
    uid: `u-${path}`,
    ...(text.includes('!') && { blockOwnerDeletion: true }),
    ...(text !== path && { controller: text.includes('^') }),
  };
}

/** Undoes `refer`. */
export function recall({ uid, blockOwnerDeletion, controller }: OwnerReference): string {
  return `${blockOwnerDeletion ? '!' : ''}${controller ? '^' : ''}${uid.replace('u-', '')}`;
}

/** As a learner reads it: `a`, `a [blockOwnerDeletion]`, `a [controller]`. */
export function tellReference({ uid, blockOwnerDeletion, controller }: OwnerReference): string {
  const marks = `${blockOwnerDeletion ? ' [blockOwnerDeletion]' : ''}${controller ? ' [controller]' : ''}`;
  return `${uid.replace('u-', '')}${marks}`;
}

/** `a` of `a#2`, the second object with this name. */
export function nameOf(object: string): string {
  return object.replace(/#.*/, '');
}

/** An object with the uid `u-name`. Its kind does not matter, so it is the simplest one. */
export function makeObject(name: string, facts: Facts = {}): ConfigMap {
  const { owners, isDeleted, finalizers } = facts;
  return {
    metadata: {
      name: nameOf(name),
      uid: `u-${name}`,
      ...(owners && { ownerReferences: owners.map(refer) }),
      ...(finalizers && { finalizers: [...finalizers] }),
      ...(isDeleted && { deletionTimestamp: '2026-01-01T00:00:00Z' }),
    },
  };
}

/** `web-1 (owners: web)`. */
export function tellObject(
  name: string,
  { owners = [], isDeleted, finalizers = [] }: Facts,
): string {
  const told = owners.map((owner) => tellReference(refer(owner)));
  const facts = [
    ...(owners.length > 0 ? [`owners: ${told.join(', ')}`] : []),
    ...(isDeleted ? ['being deleted'] : []),
    ...(finalizers.length > 0 ? [`finalizers: ${finalizers.join(', ')}`] : []),
  ];
  return facts.length > 0 ? `${name} (${facts.join('; ')})` : name;
}
