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
import type { ApiCall, View } from '../api-call.ts';
import { statusView } from './status.ts';

type Request = Stored<CertificateSigningRequest>;
type Condition = CertificateSigningRequestCondition;

/**
 * The sides of a request for a certificate: those who approve or deny it write at `approval`, and signers at `status`.
 * Upstream: kubernetes pkg/registry/certificates/certificates/strategy.go, and plugin/pkg/admission/certificates.
 */
export const certificateRequestViews: Readonly<Record<string, View>> = {
  approval: {
    show: (object) => object,
    store(call, changed) {
      const stored = readStored(call);
      requireRight(call, stored, 'approve');
      const conditions = [...conditionsOf(changed)];
      return storeStatus(call, changed, { ...stored.status, conditions });
    },
  },
  status: {
    show: (object) => object,
    store(call, changed) {
      const stored = readStored(call);
      const { status = {} } = changed as unknown as Request;
      const isSigned = status.certificate !== stored.status?.certificate;
      const hasFailed = has(changed, 'Failed') !== has(stored, 'Failed');
      if (isSigned || hasFailed) requireRight(call, stored, 'sign');
      const added = ['Approved', 'Denied'].filter(
        (each) => has(changed, each) && !has(stored, each),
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

function readStored({ registry, info }: ApiCall): Request {
  return registry.get('', info.name) as unknown as Request;
}

function conditionsOf(request: object): readonly Condition[] {
  return (request as Request).status?.conditions ?? [];
}

function has(request: object, type: string): boolean {
  return conditionsOf(request).some((each) => each.type === type);
}

/** Throws ApiError 403 if the user may not do this for the signer, or for all of its domain. */
function requireRight({ user, door, resource, info }: ApiCall, { spec }: Request, verb: string) {
  const { signerName } = spec;
  const mayFor = (name: string) =>
    door.guards.authorize({
      ...info,
      user,
      verb,
      resource: 'signers',
      subresource: '',
      apiVersion: '*',
      name,
    }).allowed;
  if (mayFor(signerName) || mayFor(signerName.replace(/\/.*/, '/*'))) return;
  const why = `user not permitted to ${verb} requests with signerName ${JSON.stringify(signerName)}`;
  throw forbidden(resource, info.name, why);
}

/** Each condition says when it was written, and since when it holds. */
function storeStatus(call: ApiCall, changed: Unstructured, status: Request['status']) {
  const now = formatTime(call.door.clock.now());
  const before = conditionsOf(readStored(call));
  const conditions = conditionsOf({ status }).map((each) => {
    const old = before.find(({ type }) => type === each.type);
    const since = old?.status === each.status ? old.lastTransitionTime : now;
    return { lastUpdateTime: now, lastTransitionTime: since ?? now, ...each };
  });
  const whole = { ...status, ...(conditions.length > 0 && { conditions }) };
  return statusView.store(call, { ...changed, status: whole });
}
