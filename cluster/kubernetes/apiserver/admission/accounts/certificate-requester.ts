import {
  type AdmissionPlugin,
  type CertificateSigningRequest,
  forbidden,
  type Unstructured,
} from 'course/kit';
import { readSigningRequest } from '../../../objects/certificates/signing-request.ts';

const clientSigner = 'kubernetes.io/kube-apiserver-client';
const allPowerful = 'system:masters';

/**
 * Notes in a request for a certificate who asks, whatever they say of themselves. Nobody can ask for the group that may do anything.
 * Upstream: kubernetes pkg/registry/certificates/certificates/strategy.go, PrepareForCreate, and
 * plugin/pkg/admission/certificates/subjectrestriction/admission.go.
 */
export const certificateRequester: AdmissionPlugin = {
  name: 'CertificateRequester',
  handles: ({ operation, resource }) =>
    operation === 'CREATE' && resource.resource === 'certificatesigningrequests',
  change({ object, user: { name: username, uid, groups, extra } }) {
    const { spec, ...rest } = object as unknown as CertificateSigningRequest;
    const { request, signerName, usages, expirationSeconds } = spec ?? {};
    const asked = {
      request,
      signerName,
      usages,
      ...(expirationSeconds !== undefined && { expirationSeconds }),
    };
    const asking = {
      username,
      groups,
      ...(uid && { uid }),
      ...(Object.keys(extra).length > 0 && { extra }),
    };
    return { ...rest, spec: { ...asked, ...asking }, status: {} } as unknown as Unstructured;
  },
  check({ resource, name, object }) {
    const { spec } = object as unknown as CertificateSigningRequest;
    if (spec.signerName !== clientSigner) return;
    if (!readSigningRequest(spec.request).organizations.includes(allPowerful)) return;
    const why = `use of ${clientSigner} signer with ${allPowerful} group is not allowed`;
    throw forbidden(resource, name, why);
  },
};
