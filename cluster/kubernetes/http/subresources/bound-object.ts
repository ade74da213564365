import {
  ApiError,
  apiResources,
  badRequest,
  conflict,
  type ObjectClaim,
  type Pod,
  type Stored,
} from 'course/kit';
import type { TokenWish } from '../../apiserver/auth/service-account-tokens.ts';
import type { ApiCall } from '../api-call.ts';

/** The object with which a client wants a token to end. */
interface BoundObjectReference {
  readonly apiVersion?: string;
  readonly kind?: string;
  readonly name?: string;
  readonly uid?: string;
}

const bindable = [apiResources.pods, apiResources.secrets, apiResources.nodes];

/** What a token says of the object to which it is bound. Throws ApiError 400, 404 and 409. */
export function findBound(
  call: ApiCall,
  { apiVersion = '', kind = '', name = '', uid }: BoundObjectReference,
): Pick<TokenWish, 'pod' | 'secret' | 'node'> {
  const [version, group = ''] = apiVersion.split('/').reverse();
  const type = bindable.find((each) => each.kind === kind && group === '');
  if (!type)
    throw badRequest(`cannot bind token to object of type ${group}/${version}, Kind=${kind}`);
  if (!name) throw badRequest('Name parameter required.');
  const object = call.registryOf(type).get(call.info.namespace, name);
  const ofPod = kind === 'Pod' && describePod(call, object as Stored<Pod>);
  if (uid && uid !== object.metadata.uid) {
    const why = `the UID in the bound object reference (${uid}) does not match the UID in record. The object might have been deleted and then recreated`;
    throw conflict({ group, resource: kind }, name, why);
  }
  return { [kind.toLowerCase()]: { name, uid: object.metadata.uid }, ...ofPod };
}

/** The token of a Pod names its node, and does not end with it. */
function describePod(call: ApiCall, { spec }: Stored<Pod>): Pick<TokenWish, 'node'> {
  const { name } = call.info;
  if (spec?.serviceAccountName !== name)
    throw badRequest(
      `cannot bind token for serviceaccount "${name}" to pod running with different serviceaccount name.`,
    );
  return spec.nodeName ? { node: describeNode(call, spec.nodeName) } : {};
}

function describeNode({ registryOf }: ApiCall, name: string): ObjectClaim {
  try {
    return { name, uid: registryOf(apiResources.nodes).get('', name).metadata.uid };
  } catch (error) {
    if (error instanceof ApiError && error.code === 404) return { name, uid: '' };
    throw error;
  }
}
