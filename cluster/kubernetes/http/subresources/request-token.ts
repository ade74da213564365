import {
  apiResources,
  formatTime,
  invalid,
  type ServiceAccount,
  type Stored,
  type TokenRequest,
  type Unstructured,
} from 'course/kit';
import { signToken, tokenIssuer } from '../../apiserver/auth/service-account-tokens.ts';
import { answerObject } from '../answers.ts';
import type { ApiCall } from '../api-call.ts';
import { readSentObject } from '../bodies.ts';
import type { WebAnswer } from '../web-request.ts';

/** `POST serviceaccounts/<name>/token`. Settled by kubernetes pkg/registry/core/serviceaccount/storage/token.go. */
export function requestToken(call: ApiCall): WebAnswer {
  const { info, door, registry } = call;
  const request = readSentObject(call).object as Unstructured & TokenRequest;
  const account = registry.get(info.namespace, info.name) as Stored<ServiceAccount>;
  const { audiences = [], expirationSeconds = 3600, boundObjectRef } = request.spec ?? {};
  requireTime(expirationSeconds);
  const { tokenKey } = door.access;
  if (!tokenKey) throw new Error('this server has no key for tokens of ServiceAccounts');
  const { name, namespace = '' } = account.metadata;
  const now = door.clock.now();
  const bound = boundObjectRef?.kind === 'Pod' && findPod(call, boundObjectRef.name ?? '');
  const token = signToken(
    {
      account,
      now,
      seconds: expirationSeconds,
      audiences: audiences.length > 0 ? audiences : [tokenIssuer],
      id: door.newUid(),
      ...(bound && { pod: bound }),
    },
    tokenKey,
  );
  const spec = {
    ...request.spec,
    expirationSeconds,
    audiences: audiences.length > 0 ? audiences : [tokenIssuer],
  };
  const status = {
    token,
    expirationTimestamp: formatTime((Math.floor(now / 1000) + expirationSeconds) * 1000),
  };
  const kind = { kind: 'TokenRequest', apiVersion: 'authentication.k8s.io/v1' };
  return answerObject({ ...kind, metadata: { name, namespace }, spec, status }, 201);
}

function findPod({ info, registryOf }: ApiCall, name: string) {
  const { uid } = registryOf(apiResources.pods).get(info.namespace, name).metadata;
  return { name, uid };
}

/** Settled by kubernetes pkg/apis/authentication/validation/validation.go. */
function requireTime(seconds: number): void {
  const detail =
    seconds < 600
      ? 'may not specify a duration less than 10 minutes'
      : 'may not specify a duration larger than 2^32 seconds';
  if (seconds >= 600 && seconds <= 2 ** 32) return;
  throw invalid({ group: 'authentication.k8s.io', kind: 'TokenRequest' }, '', [
    { type: 'FieldValueInvalid', field: 'spec.expirationSeconds', badValue: seconds, detail },
  ]);
}
