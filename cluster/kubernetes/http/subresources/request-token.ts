import {
  conflict,
  formatTime,
  invalid,
  type ServiceAccount,
  type Stored,
  type TokenRequest,
  type Unstructured,
} from 'course/kit';
import { invalidValue } from '#apimachinery';
import { signToken, tokenIssuer } from '../../apiserver/auth/service-account-tokens.ts';
import { validateTokenLifetime } from '../../apiserver/defaults-and-validation/fields/validators.ts';
import { normalizeEmptyFields } from '../../objects/empty-fields.ts';
import type { ApiCall } from '../api-call.ts';
import { decodeBody } from '../decode-body.ts';
import { normalizeMetadata } from '../objects/request-metadata.ts';
import { createWarningHeaders, jsonResponse } from '../responses.ts';
import type { WebResponse } from '../web-request.ts';
import { admitTransientObject } from './admit-transient-object.ts';
import { getBoundObjectClaims } from './bound-object.ts';

type Request = Unstructured & TokenRequest;

const type = { group: 'authentication.k8s.io', kind: 'TokenRequest' };
const defaultExpirationSeconds = 3600;

/**
 * Handles `POST serviceaccounts/<name>/token`.
 * Upstream: kubernetes pkg/registry/core/serviceaccount/storage/token.go.
 */
export function requestToken(call: ApiCall): WebResponse {
  const { info, apiserver, registry } = call;
  const { object, warnings } = decodeBody(call);
  const account = registry.get(info.namespace, info.name) as Stored<ServiceAccount>;
  const now = apiserver.clock.now();
  const sent = normalizeMetadata({ ...call, info: { ...info, name: '' } }, object) as Request;
  requireSameUid(sent, account);
  const defaulted = {
    ...sent,
    spec: { expirationSeconds: defaultExpirationSeconds, ...sent.spec },
  };
  const complete = (each: Unstructured) => completeRequest(each as Request, account, now);
  const request = admitTransientObject(call, defaulted, { complete }) as Request;
  const {
    audiences = [],
    expirationSeconds: seconds = defaultExpirationSeconds,
    boundObjectRef,
  } = request.spec;
  const { tokenKey } = apiserver.access;
  if (!tokenKey) throw new Error('this server has no signing key for ServiceAccount tokens');
  const bound = boundObjectRef && getBoundObjectClaims(call, boundObjectRef);
  const tokenOptions = { account, now, seconds, audiences, id: apiserver.newUid(), ...bound };
  const status = {
    token: signToken(tokenOptions, tokenKey),
    expirationTimestamp: formatTime(now + seconds * 1000),
  };
  const headers = createWarningHeaders(warnings);
  return jsonResponse(normalizeEmptyFields({ ...request, status }), 201, headers);
}

/**
 * Validates a TokenRequest and fills in its defaults. Throws ApiError 422.
 * Upstream: kubernetes pkg/apis/authentication/validation/validation.go.
 */
function completeRequest(request: Request, account: Stored, now: number): Unstructured {
  const { name, uid } = account.metadata;
  const { audiences = [], expirationSeconds: seconds = defaultExpirationSeconds } =
    request.spec ?? {};
  const sentName = request.metadata?.name || name;
  const mismatchMessage = 'must match the service account name if specified';
  if (sentName !== name)
    throw invalid(type, name, [invalidValue('metadata.name', sentName, mismatchMessage)]);
  const errors = validateTokenLifetime('spec.expirationSeconds', seconds);
  if (errors.length > 0) throw invalid(type, '', errors);
  const metadata = { ...request.metadata, name, uid, creationTimestamp: formatTime(now) };
  const spec = { ...request.spec, audiences: audiences.length > 0 ? audiences : [tokenIssuer] };
  return { ...request, metadata, spec };
}

/** Throws ApiError 409 if the request is for an earlier ServiceAccount with the same name. */
function requireSameUid({ metadata }: Request, { metadata: { name, uid } }: Stored): void {
  if (!metadata?.uid || metadata.uid === uid) return;
  const detail = `the UID in the token request (${metadata.uid}) does not match the UID of the service account (${uid})`;
  throw conflict({ group: type.group, resource: type.kind }, name, detail);
}
