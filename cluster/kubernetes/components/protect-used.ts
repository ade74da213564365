import { type Controller, type Stored, splitKey } from 'course/kit';

/** What is kept as long as somebody uses it. */
export interface Protected<T extends Stored> {
  readonly find: (namespace: string, name: string) => T | undefined;
  readonly isUsed: (object: T) => boolean;
  /** Has the object stay when it is deleted, or lets it go. */
  readonly hold: (object: T, stays: boolean) => void;
}

/** A controller that lets nothing go before nobody uses it any more. */
export function protectUsed<T extends Stored>({ find, isUsed, hold }: Protected<T>): Controller {
  return {
    sync(key) {
      const { namespace, name } = splitKey(key);
      const object = find(namespace, name);
      // One that is about to go cannot be held any more.
      if (object && !object.metadata.deletionTimestamp) hold(object, true);
      else if (object && !isUsed(object)) hold(object, false);
      return undefined;
    },
  };
}
