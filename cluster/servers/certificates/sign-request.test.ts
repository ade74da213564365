import { X509Certificate } from 'node:crypto';
import type { CertificateSigningRequest } from 'course/kit';
import { describe, expect, it } from 'vitest';
import {
  clientAuth,
  isIssuedBy,
  parseCertificate,
} from '../../../exercises/kit/crypto/certificate.ts';
import { createSigner } from './certificates.ts';
import { signRequest } from './sign-request.ts';

/** What openssl writes for `/O=dev/CN=ann`, and for a node with the names `node-1` and 127.0.0.1. */
const requests = {
  ann: 'LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlIVk1INENBUUF3SERFTU1Bb0dBMVVFQ2d3RFpHVjJNUXd3Q2dZRFZRUUREQU5oYm00d1dUQVRCZ2NxaGtqTwpQUUlCQmdncWhrak9QUU1CQndOQ0FBUmdMZmtja2RtdVlZTHN5dG03d0pwUjJZMDl3UDNkOFJBQjRZcTdVZHp4Cmp4cGRwZVhpMktsbXJpZkhjQW9XclBhL1AyZllrMkU3cW5LRFk2bFk1SUhIb0FBd0NnWUlLb1pJemowRUF3SUQKUndBd1JBSWdSMk9kKzRGdTJXa3dINGF4RnJTaWRNOHozckZ2bG1LaTlna283ZitLRnRnQ0lBK3FiSldsWWRLTQpFckh0RFp2MHVBUmFINzV2Slh5dW9Tejc1aWdLY09vLwotLS0tLUVORCBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0K',
  node: 'LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlJQkdUQ0J3QUlCQURBME1SVXdFd1lEVlFRS0RBeHplWE4wWlcwNmJtOWtaWE14R3pBWkJnTlZCQU1NRW5ONQpjM1JsYlRwdWIyUmxPbTV2WkdVdE1UQlpNQk1HQnlxR1NNNDlBZ0VHQ0NxR1NNNDlBd0VIQTBJQUJHQXQrUnlSCjJhNWhndXpLMmJ2QW1sSFpqVDNBL2QzeEVBSGhpcnRSM1BHUEdsMmw1ZUxZcVdhdUo4ZHdDaGFzOXI4L1o5aVQKWVR1cWNvTmpxVmprZ2NlZ0tqQW9CZ2txaGtpRzl3MEJDUTR4R3pBWk1CY0dBMVVkRVFRUU1BNkNCbTV2WkdVdApNWWNFZndBQUFUQUtCZ2dxaGtqT1BRUURBZ05JQURCRkFpRUE2eFl2MnhDWTVDWTFhSUJVY3hHNHFQc0U2R1FxCk1heStRdDFmZzhWbkRYRUNJQVlIb1ZFSjZZM1NwNHVmUHZZQ3A5RUFLNFJZc3FMR0hlRmVvc0l1REdLYgotLS0tLUVORCBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0K',
};

const now = Date.parse('2026-12-01T12:00:00Z');
const signer = createSigner(now);
const client = 'kubernetes.io/kube-apiserver-client';

type Wish = Partial<CertificateSigningRequest['spec']>;

const sign = (wish: Wish) => {
  const usages = ['client auth'];
  const spec = { request: requests.ann, signerName: client, usages, ...wish };
  return signRequest({ spec }, signer, now);
};

describe('a signed certificate', () => {
  it('is for whoever has asked, and holds as long as they want', () => {
    const pem = sign({ expirationSeconds: 3600 })!;
    expect(isIssuedBy(pem, signer.certificate)).toBe(true);
    expect(parseCertificate(pem)).toMatchObject({
      commonName: 'ann',
      organizations: ['dev'],
      notAfter: now + 3_600_000,
      isAuthority: false,
      extendedKeyUsage: [clientAuth],
    });
  });

  it('has the other names of a node', () => {
    const usages = ['digital signature', 'server auth'];
    const signerName = 'kubernetes.io/kubelet-serving';
    const pem = sign({ request: requests.node, signerName, usages })!;
    expect(new X509Certificate(pem).subjectAltName).toBe('DNS:node-1, IP Address:127.0.0.1');
  });
});

it('what another signer is to sign is left to it', () => {
  expect(sign({ signerName: 'example.com/mine' })).toBeUndefined();
});

it.each<[string, Wish, string]>([
  ['a use that it does not sign', { usages: ['server auth'] }, 'invalid usage for client'],
  ['no use', { usages: ['digital signature'] }, 'missing required usage'],
  [
    'the rights of a node',
    { signerName: 'kubernetes.io/kube-apiserver-client-kubelet' },
    'subject organization is not system:nodes',
  ],
  ['the key of somebody else', { request: forge(requests.ann) }, "request's signature is invalid"],
])('a signer refuses %s', (_, wish, why) => {
  expect(() => sign(wish)).toThrow(why);
});

/** The same request with the name `bnn`, which the owner of the key has not signed. */
function forge(request: string): string {
  const pem = Buffer.from(request, 'base64').toString();
  const body = pem.replace(/-----[A-Z ]+-----|\n/g, '');
  const bytes = Buffer.from(body, 'base64').toString('latin1').replace('ann', 'bnn');
  const forged = Buffer.from(bytes, 'latin1').toString('base64');
  return Buffer.from(pem.replace(/(?<=T-----\n)[^-]+/, `${forged}\n`)).toString('base64');
}
