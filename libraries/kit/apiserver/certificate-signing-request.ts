import type { KubernetesObject } from '../kubernetes.ts';

/**
 * A request for a signed certificate.
 * Upstream: api certificates/v1, types.go (for this whole file).
 */
export interface CertificateSigningRequest extends KubernetesObject {
  spec: {
    /** The output of `openssl req -new`, base64-encoded. */
    request: string;
    /** The signer, such as `kubernetes.io/kube-apiserver-client`. */
    signerName: string;
    /** Such as `client auth` or `digital signature`. */
    usages?: string[];
    /** How long the certificate should be valid. The minimum is 600. */
    expirationSeconds?: number;
    /** The requester. The apiserver sets this and the next three. */
    username?: string;
    uid?: string;
    groups?: string[];
    extra?: { [name: string]: string[] };
  };
  status?: {
    conditions?: CertificateSigningRequestCondition[];
    /** Base64-encoded PEM. */
    certificate?: string;
  };
}

/** A decision about a request. */
export interface CertificateSigningRequestCondition {
  /** `Approved`, `Denied` or `Failed`. */
  type: string;
  status: string;
  reason?: string;
  message?: string;
  lastUpdateTime?: string;
  lastTransitionTime?: string;
}
