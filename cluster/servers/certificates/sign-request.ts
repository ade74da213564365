import { createPrivateKey, createPublicKey, verify } from 'node:crypto';
import type { CertificateSigningRequest } from 'course/kit';
import {
  readSigningRequest,
  type SigningRequest,
} from '../../kubernetes/objects/certificates/signing-request.ts';
import type { KeyAndCertificate } from './authority.ts';
import { signerName } from './certificates.ts';
import {
  encodeAltNames,
  encodeKeyUsage,
  type Issuer,
  signCertificate,
} from './issue-certificate.ts';
import { validateSigningRequest } from './signer-rules.ts';

const minuteMs = 60_000;
const yearMs = 365 * 24 * 60 * minuteMs;
/** Allows for clock skew. */
const backdateMs = 5 * minuteMs;

/**
 * Signs a CertificateSigningRequest and returns the certificate as PEM, or undefined if it names a
 * signer that isn't built in. Throws with the reason if the signer rejects it.
 * Upstream: kubernetes pkg/controller/certificates/signer/signer.go and authority/policies.go.
 */
export function signRequest(
  { spec }: CertificateSigningRequest,
  signer: KeyAndCertificate,
  now: number,
): string | undefined {
  const request = readSigningRequest(spec.request);
  const usages = spec.usages ?? [];
  const errors = validateSigningRequest(spec.signerName, request, usages);
  if (!errors) return undefined;
  if (!isSignedByOwner(request)) errors.push("the request's signature is invalid");
  if (errors.length > 0) throw new Error(errors[0]);
  const { subject, publicKey, names } = request;
  const requestedMs = (spec.expirationSeconds ?? Number.POSITIVE_INFINITY) * 1000;
  const content = {
    subject: Buffer.from(subject),
    publicKey: Buffer.from(publicKey),
    notBefore: now - backdateMs,
    notAfter: now + Math.min(requestedMs, yearMs),
    extensions: [
      ...encodeKeyUsage(mapUsages(usages, keyUsageBits), mapUsages(usages, extendedUsageOids)),
      ...(names.length > 0 ? [encodeAltNames(names.map(({ raw }) => Buffer.from(raw)))] : []),
    ],
  };
  const issuer: Issuer = { commonName: signerName, key: createPrivateKey(signer.key) };
  return signCertificate(content, issuer);
}

const keyUsageBits: Readonly<Record<string, number>> = {
  'digital signature': 0,
  'key encipherment': 2,
};

const extendedUsageOids: Readonly<Record<string, string>> = {
  'server auth': '1.3.6.1.5.5.7.3.1',
  'client auth': '1.3.6.1.5.5.7.3.2',
};

function mapUsages<T>(usages: readonly string[], table: Readonly<Record<string, T>>): T[] {
  return usages.flatMap((usage) => table[usage] ?? []);
}

/** The hash for each signature algorithm OID. Ed25519 doesn't take a separate one. */
const hashes: Readonly<Record<string, string | null>> = {
  '1.2.840.113549.1.1.11': 'sha256',
  '1.2.840.113549.1.1.12': 'sha384',
  '1.2.840.113549.1.1.13': 'sha512',
  '1.2.840.10045.4.3.2': 'sha256',
  '1.2.840.10045.4.3.3': 'sha384',
  '1.2.840.10045.4.3.4': 'sha512',
  '1.3.101.112': null,
};

/** Verifies that the requester holds the private key for the certificate. */
function isSignedByOwner({ publicKey, algorithm, signed, signature }: SigningRequest): boolean {
  const hash = hashes[algorithm];
  if (hash === undefined) return false;
  const key = createPublicKey({ key: Buffer.from(publicKey), format: 'der', type: 'spki' });
  return verify(hash, signed, key, signature);
}
