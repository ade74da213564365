import { type Controller, type Stored, splitKey } from 'course/kit';

/** How to look up and protect objects of one resource. */
export interface ProtectionOptions<T extends Stored> {
  readonly find: (namespace: string, name: string) => T | undefined;
  readonly isUsed: (object: T) => boolean;
  /** Adds or removes the finalizer that blocks the object's deletion. */
  readonly setProtected: (object: T, isProtected: boolean) => void;
}

/** Creates a controller that blocks the deletion of an object until it's no longer in use. */
export function createProtectionController<T extends Stored>({
  find,
  isUsed,
  setProtected,
}: ProtectionOptions<T>): Controller {
  return {
    sync(key) {
      const { namespace, name } = splitKey(key);
      const object = find(namespace, name);
      // A finalizer can't be added to an object that is already being deleted.
      if (object && !object.metadata.deletionTimestamp) setProtected(object, true);
      else if (object && !isUsed(object)) setProtected(object, false);
      return undefined;
    },
  };
}
