import type { ApiCall } from '../api-call.ts';

/**
 * Lets the rules of the cluster see that a client wants to speak with a container. `options` is what the client has asked for.
 * Throws ApiError if one of them refuses. Settled by apiserver pkg/endpoints/handlers/rest.go, ConnectResource.
 */
export function admitConnection({ door, user, info, resource }: ApiCall, options: object): void {
  const { namespace, name, subresource } = info;
  const { type } = resource.subresources.find((each) => each.name === subresource)!;
  const { kind, version: apiVersion } = type!;
  const object = { kind, apiVersion, ...options };
  door.checkConnection(user, {
    resource: { ...resource, kind },
    namespace,
    name,
    subresource,
    object,
  });
}
