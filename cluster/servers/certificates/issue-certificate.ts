// Builds X.509 certificates in DER. `der(tag, ...)` encodes one ASN.1 value.
//
// OIDs under 2.5.29 are extensions: 14 subjectKeyIdentifier, 15 keyUsage, 17 subjectAltName, 19
// basicConstraints, 35 authorityKeyIdentifier, 37 extKeyUsage. 2.5.4.3 is the common name and
// 2.5.4.10 the organization. 1.3.6.1.5.5.7.3.1 is serverAuth, and .2 is clientAuth.
import { createHash, createPublicKey, type KeyObject, randomBytes, sign } from 'node:crypto';
import { bitString, der, objectIdentifier, octetString, sequence, time } from './der.ts';

/** The contents of a certificate to issue. */
export interface CertificateRequest {
  readonly commonName: string;
  /** The user's group. */
  readonly organization?: string;
  readonly use: 'authority' | 'server' | 'client';
  /** The server's DNS names and IPv4 addresses. */
  readonly hosts?: readonly string[];
  /** Unix time in milliseconds. */
  readonly notBefore: number;
  readonly notAfter: number;
  readonly key: KeyObject;
}

/** The CA that signs a certificate. */
export interface Issuer {
  readonly commonName: string;
  readonly key: KeyObject;
}

/** The fields of a certificate, encoded in DER. */
export interface CertificateContent extends Pick<CertificateRequest, 'notBefore' | 'notAfter'> {
  readonly subject: Buffer;
  readonly publicKey: Buffer;
  readonly extensions: readonly Buffer[];
}

/** Issues an X.509 certificate for a P-256 key and returns it as PEM. */
export function issueCertificate(request: CertificateRequest, issuer: Issuer): string {
  const { key, use, hosts = [], notBefore, notAfter } = request;
  const purpose = `1.3.6.1.5.5.7.3.${use === 'server' ? 1 : 2}`;
  const content = {
    subject: encodeName(request),
    publicKey: exportPublicKey(key),
    extensions: [
      ...(use === 'authority' ? authorityExtensions : encodeKeyUsage([0], [purpose])),
      ...(hosts.length > 0 ? [encodeAltNames(hosts.map(encodeHost))] : []),
    ],
    notBefore,
    notAfter,
  };
  return signCertificate(content, issuer);
}

/** Signs a certificate and returns it as PEM. Upstream: RFC 5280. */
export function signCertificate(fields: CertificateContent, issuer: Issuer): string {
  const { subject, publicKey, extensions, notBefore, notAfter } = fields;
  const algorithm = sequence(objectIdentifier('1.2.840.10045.4.3.2')); // ECDSA with SHA-256
  const content = sequence(
    der(0xa0, der(0x02, Buffer.from([2]))), // version 3
    der(0x02, Buffer.from([0x40]), randomBytes(15)),
    algorithm,
    encodeName(issuer),
    sequence(time(notBefore), time(notAfter)),
    subject,
    publicKey,
    der(
      0xa3,
      sequence(
        ...extensions,
        extension('2.5.29.14', octetString(fingerprint(publicKey))),
        extension('2.5.29.35', sequence(der(0x80, fingerprint(exportPublicKey(issuer.key))))),
      ),
    ),
  );
  const certificate = sequence(content, algorithm, bitString(sign('sha256', content, issuer.key)));
  const lines = certificate.toString('base64').replace(/.{64}(?=.)/g, '$&\n');
  return `-----BEGIN CERTIFICATE-----\n${lines}\n-----END CERTIFICATE-----\n`;
}

function encodeName({
  commonName,
  organization,
}: Pick<CertificateRequest, 'commonName' | 'organization'>) {
  const attribute = (type: string, text: string) =>
    der(0x31, sequence(objectIdentifier(type), der(0x0c, Buffer.from(text))));
  return sequence(
    ...(organization === undefined ? [] : [attribute('2.5.4.10', organization)]),
    attribute('2.5.4.3', commonName),
  );
}

/**
 * Builds the extensions of a non-CA certificate. `usages` are key usage bit numbers (0 is
 * digitalSignature), and `purposes` are extended key usage OIDs.
 */
export function encodeKeyUsage(usages: readonly number[], purposes: readonly string[]): Buffer[] {
  const usageBits = usages.reduce((sum, bit) => sum | (0x80 >> bit), 0);
  return [
    extension('2.5.29.19', sequence(), 'critical'),
    ...(usageBits ? [extension('2.5.29.15', encodeFlags(usageBits), 'critical')] : []),
    extension('2.5.29.37', sequence(...purposes.map(objectIdentifier))),
  ];
}

/** Builds the subjectAltName extension from DER-encoded names. */
export function encodeAltNames(names: readonly Buffer[]): Buffer {
  return extension('2.5.29.17', sequence(...names));
}

const derTrue = der(0x01, Buffer.from([0xff]));

/** Marks a certificate as a CA that can sign certificates and revocation lists. */
const authorityExtensions = [
  extension('2.5.29.19', sequence(derTrue), 'critical'),
  extension('2.5.29.15', encodeFlags(0x06), 'critical'),
];

function extension(type: string, value: Buffer, critical?: 'critical'): Buffer {
  return sequence(objectIdentifier(type), ...(critical ? [derTrue] : []), octetString(value));
}

/** Encodes one byte as a BIT STRING, omitting trailing zero bits. */
function encodeFlags(byte: number): Buffer {
  const unused = 31 - Math.clz32(byte & -byte);
  return der(0x03, Buffer.from([unused, byte]));
}

function encodeHost(host: string): Buffer {
  const isAddress = /^[\d.]+$/.test(host);
  return isAddress
    ? der(0x87, Buffer.from(host.split('.').map(Number)))
    : der(0x82, Buffer.from(host));
}

function exportPublicKey(key: KeyObject): Buffer {
  return createPublicKey(key).export({ type: 'spki', format: 'der' });
}

/** Computes the key identifier that links a certificate to its issuer. */
function fingerprint(publicKey: Buffer): Buffer {
  return createHash('sha256').update(publicKey).digest().subarray(0, 20);
}
