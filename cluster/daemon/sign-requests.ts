import { type CertificateSigningRequest, formatTime, type Stored } from 'course/kit';
import type { KeyAndCertificate } from '../servers/certificates/authority.ts';
import { signRequest } from '../servers/certificates/sign-request.ts';
import type { AdminClient } from '../supervisor/admin-client.ts';

type Request = Stored<CertificateSigningRequest>;

const url = '/apis/certificates.k8s.io/v1/certificatesigningrequests';

/**
 * Signs approved CertificateSigningRequests. In a real cluster, the controller manager holds the
 * signing key and does this.
 */
export async function signRequests(
  client: AdminClient,
  signer: KeyAndCertificate,
  now: () => number,
): Promise<void> {
  for await (const { type, object } of client.watch<Request>(url)) {
    if (type === 'DELETED') continue;
    const status = computeStatus(object, signer, now());
    // On a conflict, the watch delivers the newer version next.
    if (status) await client.put(`${url}/${object.metadata.name}/status`, { ...object, status });
  }
}

/**
 * Returns the request's new status, either signed or failed, or undefined if there's nothing to do.
 */
function computeStatus(
  request: Request,
  signer: KeyAndCertificate,
  now: number,
): Request['status'] {
  const { conditions = [], certificate } = request.status ?? {};
  const hasCondition = (type: string) => conditions.some((each) => each.type === type);
  if (certificate || !hasCondition('Approved') || hasCondition('Failed')) return undefined;
  try {
    const signed = signRequest(request, signer, now);
    return signed ? { conditions, certificate: Buffer.from(signed).toString('base64') } : undefined;
  } catch (error) {
    const failed = {
      type: 'Failed',
      status: 'True',
      reason: 'SignerValidationFailure',
      message: (error as Error).message,
      lastUpdateTime: formatTime(now),
    };
    return { conditions: [...conditions, failed] };
  }
}
