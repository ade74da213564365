import {
  apiResources,
  type BoundObjectReference,
  badRequest,
  conflict,
  type ObjectClaim,
  type Pod,
  type Stored,
  unlessGone,
} from 'course/kit';
import type { TokenOptions } from '../../apiserver/auth/service-account-tokens.ts';
import type { ApiCall } from '../api-call.ts';

const bindableResources = [apiResources.pods, apiResources.secrets, apiResources.nodes];

/**
 * Returns the token claims for the object that the token is bound to. Throws ApiError 400, 404 or
 * 409.
 */
export function getBoundObjectClaims(
  call: ApiCall,
  { apiVersion = '', kind = '', name = '', uid }: BoundObjectReference,
): Pick<TokenOptions, 'pod' | 'secret' | 'node'> {
  const [version, group = ''] = apiVersion.split('/').reverse();
  const type = bindableResources.find((each) => each.kind === kind && group === '');
  if (!type)
    throw badRequest(`cannot bind token to object of type ${group}/${version}, Kind=${kind}`);
  if (!name) throw badRequest('Name parameter required.');
  const object = call.registryOf(type).get(call.info.namespace, name);
  const podClaims = kind === 'Pod' && getPodClaims(call, object as Stored<Pod>);
  if (uid && uid !== object.metadata.uid) {
    const message = `the UID in the bound object reference (${uid}) does not match the UID in record. The object might have been deleted and then recreated`;
    throw conflict({ group, resource: kind }, name, message);
  }
  return { [kind.toLowerCase()]: { name, uid: object.metadata.uid }, ...podClaims };
}

/** A Pod-bound token also names the Pod's node, but isn't bound to the node. */
function getPodClaims(call: ApiCall, { spec }: Stored<Pod>): Pick<TokenOptions, 'node'> {
  const { name } = call.info;
  if (spec?.serviceAccountName !== name)
    throw badRequest(
      `cannot bind token for serviceaccount "${name}" to pod running with different serviceaccount name.`,
    );
  return spec.nodeName ? { node: getNodeClaim(call, spec.nodeName) } : {};
}

function getNodeClaim({ registryOf }: ApiCall, name: string): ObjectClaim {
  const node = unlessGone(() => registryOf(apiResources.nodes).get('', name));
  return { name, uid: node?.metadata.uid ?? '' };
}
