import { EtcdError } from 'course/kit';

/** Calls the store and returns its response, or the message if it throws an EtcdError. */
export function tryStoreCall<T extends object>(call: () => T): T | string {
  try {
    return call();
  } catch (error) {
    if (error instanceof EtcdError) return error.message;
    throw error;
  }
}
