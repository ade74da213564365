import type { ConfigMap, OwnerReference } from 'course/kit';

/** The parts of an object that matter to the garbage collector. */
export interface ObjectSpec {
  /**
   * Owner references in shorthand: `a` is a ConfigMap, `secret/a` a Secret, and `a#2` the second
   * object named `a`. The prefix `!` sets blockOwnerDeletion, and `^` marks the controller.
   */
  readonly owners?: readonly string[];
  readonly isDeleted?: boolean;
  readonly finalizers?: readonly string[];
}

/** An object that is being deleted in the foreground. */
export const waiting: ObjectSpec = { isDeleted: true, finalizers: ['foregroundDeletion'] };

/** An object that is being deleted with the orphan policy. */
export const orphaning: ObjectSpec = { isDeleted: true, finalizers: ['orphan'] };

/** Returns specs for objects that all have the same owners. */
export function dependents(
  names: readonly string[],
  owners: readonly string[],
): Readonly<Record<string, ObjectSpec>> {
  return Object.fromEntries(names.map((name) => [name, { owners }]));
}

/** Parses the owner shorthand described on `ObjectSpec.owners`. */
export function parseOwner(text: string): OwnerReference {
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

/** Converts an owner reference back to shorthand. */
export function toShorthand({ uid, blockOwnerDeletion, controller }: OwnerReference): string {
  return `${blockOwnerDeletion ? '!' : ''}${controller ? '^' : ''}${uid.replace('u-', '')}`;
}

/**
 * Describes an owner reference for the learner: `a`, `a [blockOwnerDeletion]`, `a [controller]`.
 */
export function describeReference({ uid, blockOwnerDeletion, controller }: OwnerReference): string {
  const flags = `${blockOwnerDeletion ? ' [blockOwnerDeletion]' : ''}${controller ? ' [controller]' : ''}`;
  return `${uid.replace('u-', '')}${flags}`;
}

/** Strips the `#2` suffix that distinguishes objects with the same name. */
export function nameOf(object: string): string {
  return object.replace(/#.*/, '');
}

/** Builds an object with the uid `u-<name>`. The kind is irrelevant, so it's a ConfigMap. */
export function createObject(name: string, spec: ObjectSpec = {}): ConfigMap {
  const { owners, isDeleted, finalizers } = spec;
  return {
    metadata: {
      name: nameOf(name),
      uid: `u-${name}`,
      ...(owners && { ownerReferences: owners.map(parseOwner) }),
      ...(finalizers && { finalizers: [...finalizers] }),
      ...(isDeleted && { deletionTimestamp: '2026-01-01T00:00:00Z' }),
    },
  };
}

/** Describes an object for the learner: `web-1 (owners: web)`. */
export function describeObject(
  name: string,
  { owners = [], isDeleted, finalizers = [] }: ObjectSpec,
): string {
  const ownerLabels = owners.map((owner) => describeReference(parseOwner(owner)));
  const details = [
    ...(owners.length > 0 ? [`owners: ${ownerLabels.join(', ')}`] : []),
    ...(isDeleted ? ['being deleted'] : []),
    ...(finalizers.length > 0 ? [`finalizers: ${finalizers.join(', ')}`] : []),
  ];
  return details.length > 0 ? `${name} (${details.join('; ')})` : name;
}

/** Describes a test's initial objects, with similar ones on one line, and the missing owners. */
export function describeCluster(objects: Readonly<Record<string, ObjectSpec>>): string[] {
  const namesByDetails = new Map<string, string[]>();
  for (const [name, spec] of Object.entries(objects)) {
    const details = describeObject('', spec);
    namesByDetails.set(details, [...(namesByDetails.get(details) ?? []), name]);
  }
  const missing = Object.values(objects)
    .flatMap(({ owners = [] }) => owners.map((owner) => owner.replace(/[!^]/g, '')))
    .filter((owner) => !(owner in objects));
  return [
    ...[...namesByDetails].map(
      ([details, names]) =>
        `Exists: ${details && names.length > 1 ? 'each of ' : ''}${names.join(', ')}${details}`,
    ),
    ...(missing.length > 0 ? [`Doesn't exist: ${[...new Set(missing)].join(', ')}`] : []),
  ];
}
