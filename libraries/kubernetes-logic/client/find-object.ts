import { ApiError, type Client, type ResourceName, type StoredResource } from 'course/kit';

/** Returns an object, or undefined if it doesn't exist. */
export function findObject<R extends ResourceName>(
  client: Pick<Client, 'get'>,
  resource: R,
  namespace: string,
  name: string,
): StoredResource<R> | undefined {
  try {
    return client.get(resource, namespace, name);
  } catch (error) {
    if (error instanceof ApiError && error.code === 404) return undefined;
    throw error;
  }
}
