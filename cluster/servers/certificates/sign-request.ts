import { createPrivateKey, createPublicKey, verify } from 'node:crypto';
import type { CertificateSigningRequest } from 'course/kit';
import {
  readSigningRequest,
  type SigningRequest,
} from '../../kubernetes/objects/certificates/signing-request.ts';
import type { KeyAndCertificate } from './authority.ts';
import { signerName } from './certificates.ts';
import { describeUse, type Issuer, listNames, signCertificate } from './issue-certificate.ts';
import { findObjections } from './signer-rules.ts';

const minute = 60_000;
const year = 365 * 24 * 60 * minute;
/** Clocks differ a little. */
const backdate = 5 * minute;

/**
 * The certificate for which somebody asks, as PEM text; undefined if the signer is none of the cluster's. Throws Error with
 * the reason why the signer does not sign it.
 * Upstream: kubernetes pkg/controller/certificates/signer/signer.go and authority/policies.go.
 */
export function signRequest(
  { spec }: CertificateSigningRequest,
  signer: KeyAndCertificate,
  now: number,
): string | undefined {
  const request = readSigningRequest(spec.request);
  const usages = spec.usages ?? [];
  const objections = findObjections(spec.signerName, request, usages);
  if (!objections) return undefined;
  if (!isSignedByOwner(request)) objections.push("the request's signature is invalid");
  if (objections.length > 0) throw new Error(objections[0]);
  const { subject, publicKey, names } = request;
  const wanted = (spec.expirationSeconds ?? Number.POSITIVE_INFINITY) * 1000;
  const content = {
    subject: Buffer.from(subject),
    publicKey: Buffer.from(publicKey),
    notBefore: now - backdate,
    notAfter: now + Math.min(wanted, year),
    extensions: [
      ...describeUse(findAll(usages, bits), findAll(usages, purposes)),
      ...(names.length > 0 ? [listNames(names.map(({ raw }) => Buffer.from(raw)))] : []),
    ],
  };
  const issuer: Issuer = { commonName: signerName, key: createPrivateKey(signer.key) };
  return signCertificate(content, issuer);
}

const bits: Readonly<Record<string, number>> = { 'digital signature': 0, 'key encipherment': 2 };

const purposes: Readonly<Record<string, string>> = {
  'server auth': '1.3.6.1.5.5.7.3.1',
  'client auth': '1.3.6.1.5.5.7.3.2',
};

function findAll<T>(usages: readonly string[], meanings: Readonly<Record<string, T>>): T[] {
  return usages.flatMap((usage) => meanings[usage] ?? []);
}

/** How requests are signed; Ed25519 hashes by itself. */
const hashes: Readonly<Record<string, string | null>> = {
  '1.2.840.113549.1.1.11': 'sha256',
  '1.2.840.113549.1.1.12': 'sha384',
  '1.2.840.113549.1.1.13': 'sha512',
  '1.2.840.10045.4.3.2': 'sha256',
  '1.2.840.10045.4.3.3': 'sha384',
  '1.2.840.10045.4.3.4': 'sha512',
  '1.3.101.112': null,
};

/** Whoever asks must have the key that the certificate is for. */
function isSignedByOwner({ publicKey, algorithm, signed, signature }: SigningRequest): boolean {
  const hash = hashes[algorithm];
  if (hash === undefined) return false;
  const key = createPublicKey({ key: Buffer.from(publicKey), format: 'der', type: 'spki' });
  return verify(hash, signed, key, signature);
}
