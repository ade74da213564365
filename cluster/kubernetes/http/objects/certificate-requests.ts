import {
  type CertificateSigningRequest,
  type CertificateSigningRequestCondition,
  forbidden,
  formatTime,
  invalid,
  type Stored,
  type Unstructured,
} from 'course/kit';
import { forbiddenValue } from '#apimachinery';
import type { ApiCall, UpdateStep } from '../api-call.ts';

type StoredCsr = Stored<CertificateSigningRequest>;
type Condition = CertificateSigningRequestCondition;

/**
 * The subresources of a CertificateSigningRequest. Approvers write to `approval`, and signers write
 * to `status`.
 * Upstream: kubernetes pkg/registry/certificates/certificates/strategy.go, and
 * plugin/pkg/admission/certificates.
 */
export const certificateRequestSteps: Readonly<Record<string, UpdateStep>> = {
  approval(call, object, old) {
    const stored = old as unknown as StoredCsr;
    authorizeForSigner(call, stored, 'approve');
    const status = { ...stored.status, conditions: [...conditionsOf(object)] };
    return defaultConditionTimes(call, { ...object, status }, stored);
  },
  status(call, object, old) {
    const stored = old as unknown as StoredCsr;
    const { status } = object as unknown as StoredCsr;
    const certificateChanged = status?.certificate !== stored.status?.certificate;
    const failedChanged = hasCondition(object, 'Failed') !== hasCondition(stored, 'Failed');
    if (certificateChanged || failedChanged) authorizeForSigner(call, stored, 'sign');
    const added = ['Approved', 'Denied'].find(
      (each) => hasCondition(object, each) && !hasCondition(stored, each),
    );
    if (!added) return defaultConditionTimes(call, object, stored);
    const message = `updates may not add a condition of type ${JSON.stringify(added)}`;
    throw invalid(call.resource, call.info.name, [forbiddenValue('status.conditions', message)]);
  },
};

function conditionsOf(request: object): readonly Condition[] {
  return (request as StoredCsr).status?.conditions ?? [];
}

function hasCondition(request: object, type: string): boolean {
  return conditionsOf(request).some((each) => each.type === type);
}

/**
 * Throws ApiError 403 unless the user has the verb on the request's signer or on the signer's whole
 * domain.
 */
function authorizeForSigner(
  { user, apiserver, resource, info }: ApiCall,
  { spec }: StoredCsr,
  verb: string,
) {
  const { signerName } = spec;
  const isAllowedFor = (name: string) =>
    apiserver.auth.authorize({
      ...info,
      user,
      verb,
      resource: 'signers',
      subresource: '',
      apiVersion: '*',
      name,
    }).allowed;
  if (isAllowedFor(signerName) || isAllowedFor(signerName.replace(/\/.*/, '/*'))) return;
  const message = `user not permitted to ${verb} requests with signerName ${JSON.stringify(signerName)}`;
  throw forbidden(resource, info.name, message);
}

/** Defaults each condition's `lastUpdateTime` and `lastTransitionTime`. */
function defaultConditionTimes(
  call: ApiCall,
  object: Unstructured,
  stored: StoredCsr,
): Unstructured {
  const { status } = object as unknown as StoredCsr;
  const now = formatTime(call.apiserver.clock.now());
  const before = conditionsOf(stored);
  const conditions = conditionsOf(object).map((each) => {
    const old = before.find(({ type }) => type === each.type);
    const since = old?.status === each.status ? old.lastTransitionTime : now;
    return { lastUpdateTime: now, lastTransitionTime: since ?? now, ...each };
  });
  return { ...object, status: { ...status, ...(conditions.length > 0 && { conditions }) } };
}
