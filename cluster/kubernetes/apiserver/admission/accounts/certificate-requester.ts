import {
  type AdmissionPlugin,
  type CertificateSigningRequest,
  forbidden,
  type Unstructured,
} from 'course/kit';
import { readSigningRequest } from '../../../objects/certificates/signing-request.ts';

const clientSigner = 'kubernetes.io/kube-apiserver-client';
const superuserGroup = 'system:masters';

/**
 * Records the authenticated user in a CertificateSigningRequest, overwriting whatever the client
 * sent. Rejects client certificates for `system:masters`.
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
    const requestFields = {
      request,
      signerName,
      usages,
      ...(expirationSeconds !== undefined && { expirationSeconds }),
    };
    const userFields = {
      username,
      groups,
      ...(uid && { uid }),
      ...(Object.keys(extra).length > 0 && { extra }),
    };
    return {
      ...rest,
      spec: { ...requestFields, ...userFields },
      status: {},
    } as unknown as Unstructured;
  },
  check({ resource, name, object }) {
    const { spec } = object as unknown as CertificateSigningRequest;
    if (spec.signerName !== clientSigner) return;
    if (!readSigningRequest(spec.request).organizations.includes(superuserGroup)) return;
    const message = `use of ${clientSigner} signer with ${superuserGroup} group is not allowed`;
    throw forbidden(resource, name, message);
  },
};
