import type { ApiCall } from '../api-call.ts';
import { admitSent } from './admit-sent.ts';

/**
 * Lets the rules of the cluster see that a client wants to speak with a container. `options` is what the client has asked for.
 * Throws ApiError if one of them refuses. Upstream: apiserver pkg/endpoints/handlers/rest.go, ConnectResource.
 */
export function admitConnection(call: ApiCall, options: object): void {
  admitSent(call, { ...options }, { operation: 'CONNECT' });
}
