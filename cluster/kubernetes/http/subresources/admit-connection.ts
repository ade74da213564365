import type { ApiCall } from '../api-call.ts';
import { admitTransientObject } from './admit-transient-object.ts';

/**
 * Runs admission for a CONNECT request, such as an exec, with the client's `options` as the object.
 * Throws ApiError if a plugin rejects it.
 * Upstream: apiserver pkg/endpoints/handlers/rest.go, ConnectResource.
 */
export function admitConnection(call: ApiCall, options: object): void {
  admitTransientObject(call, { ...options }, { operation: 'CONNECT' });
}
