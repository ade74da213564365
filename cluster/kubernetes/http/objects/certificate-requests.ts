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
import type { ApiCall, ObjectView } from '../api-call.ts';
import { statusView } from './status.ts';

type StoredCsr = Stored<CertificateSigningRequest>;
type Condition = CertificateSigningRequestCondition;

/**
 * The subresources of a CertificateSigningRequest. Approvers write to `approval`, and signers write
 * to `status`.
 * Upstream: kubernetes pkg/registry/certificates/certificates/strategy.go, and
 * plugin/pkg/admission/certificates.
 */
export const certificateRequestViews: Readonly<Record<string, ObjectView>> = {
  approval: {
    show: (object) => object,
    store(call, changed) {
      const stored = readStored(call);
      authorizeForSigner(call, stored, 'approve');
      const conditions = [...conditionsOf(changed)];
      return storeStatus(call, changed, { ...stored.status, conditions });
    },
  },
  status: {
    show: (object) => object,
    store(call, changed) {
      const stored = readStored(call);
      const { status = {} } = changed as unknown as StoredCsr;
      const certificateChanged = status.certificate !== stored.status?.certificate;
      const failedChanged = hasCondition(changed, 'Failed') !== hasCondition(stored, 'Failed');
      if (certificateChanged || failedChanged) authorizeForSigner(call, stored, 'sign');
      const added = ['Approved', 'Denied'].filter(
        (each) => hasCondition(changed, each) && !hasCondition(stored, each),
      );
      if (added.length > 0)
        throw invalid(call.resource, call.info.name, [
          forbiddenValue(
            'status.conditions',
            `updates may not add a condition of type ${JSON.stringify(added[0])}`,
          ),
        ]);
      return storeStatus(call, changed, status);
    },
  },
};

function readStored({ registry, info }: ApiCall): StoredCsr {
  return registry.get('', info.name) as unknown as StoredCsr;
}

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

/** Stores the status, defaulting each condition's `lastUpdateTime` and `lastTransitionTime`. */
function storeStatus(call: ApiCall, changed: Unstructured, status: StoredCsr['status']) {
  const now = formatTime(call.apiserver.clock.now());
  const before = conditionsOf(readStored(call));
  const conditions = conditionsOf({ status }).map((each) => {
    const old = before.find(({ type }) => type === each.type);
    const since = old?.status === each.status ? old.lastTransitionTime : now;
    return { lastUpdateTime: now, lastTransitionTime: since ?? now, ...each };
  });
  const newStatus = { ...status, ...(conditions.length > 0 && { conditions }) };
  return statusView.store(call, { ...changed, status: newStatus });
}
