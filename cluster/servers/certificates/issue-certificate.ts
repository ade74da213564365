import { createHash, createPublicKey, type KeyObject, randomBytes, sign } from 'node:crypto';
import { bits, der, identifier, octets, sequence, time } from './der.ts';

/** What a certificate is to say. */
export interface CertificateRequest {
  readonly commonName: string;
  /** A user's group. */
  readonly organization?: string;
  readonly use: 'authority' | 'server' | 'client';
  /** Names and IPv4 addresses under which a server can be reached. */
  readonly hosts?: readonly string[];
  /** Milliseconds since 1970. */
  readonly notBefore: number;
  readonly notAfter: number;
  readonly key: KeyObject;
}

/** Who signs. */
export interface Issuer {
  readonly commonName: string;
  readonly key: KeyObject;
}

/** What a certificate says, in DER. */
export interface CertificateContent extends Pick<CertificateRequest, 'notBefore' | 'notAfter'> {
  readonly subject: Buffer;
  readonly publicKey: Buffer;
  readonly extensions: readonly Buffer[];
}

/** Makes an X.509 certificate for a key on the curve P-256, as PEM text. */
export function issueCertificate(request: CertificateRequest, issuer: Issuer): string {
  const { key, use, hosts = [], notBefore, notAfter } = request;
  const purpose = `1.3.6.1.5.5.7.3.${use === 'server' ? 1 : 2}`;
  const content = {
    subject: nameOf(request),
    publicKey: publicKeyOf(key),
    extensions: [
      ...(use === 'authority' ? authorityExtensions : describeUse([0], [purpose])),
      ...(hosts.length > 0 ? [listNames(hosts.map(hostName))] : []),
    ],
    notBefore,
    notAfter,
  };
  return signCertificate(content, issuer);
}

/** Signs a certificate, which then is PEM text. Upstream: RFC 5280. */
export function signCertificate(given: CertificateContent, issuer: Issuer): string {
  const { subject, publicKey, extensions, notBefore, notAfter } = given;
  const algorithm = sequence(identifier('1.2.840.10045.4.3.2')); // ECDSA with SHA-256
  const content = sequence(
    der(0xa0, der(0x02, Buffer.from([2]))), // version 3
    der(0x02, Buffer.from([0x40]), randomBytes(15)),
    algorithm,
    nameOf(issuer),
    sequence(time(notBefore), time(notAfter)),
    subject,
    publicKey,
    der(
      0xa3,
      sequence(
        ...extensions,
        extension('2.5.29.14', octets(fingerprint(publicKey))),
        extension('2.5.29.35', sequence(der(0x80, fingerprint(publicKeyOf(issuer.key))))),
      ),
    ),
  );
  const certificate = sequence(content, algorithm, bits(sign('sha256', content, issuer.key)));
  const lines = certificate.toString('base64').replace(/.{64}(?=.)/g, '$&\n');
  return `-----BEGIN CERTIFICATE-----\n${lines}\n-----END CERTIFICATE-----\n`;
}

function nameOf({
  commonName,
  organization,
}: Pick<CertificateRequest, 'commonName' | 'organization'>) {
  const part = (type: string, text: string) =>
    der(0x31, sequence(identifier(type), der(0x0c, Buffer.from(text))));
  return sequence(
    ...(organization === undefined ? [] : [part('2.5.4.10', organization)]),
    part('2.5.4.3', commonName),
  );
}

/** What a key may be used for: by numbers of bits, 0 is to sign, and by object identifiers. It vouches for no other key. */
export function describeUse(usages: readonly number[], purposes: readonly string[]): Buffer[] {
  const marked = usages.reduce((sum, bit) => sum | (0x80 >> bit), 0);
  return [
    extension('2.5.29.19', sequence(), 'critical'),
    ...(marked ? [extension('2.5.29.15', bitsOf(marked), 'critical')] : []),
    extension('2.5.29.37', sequence(...purposes.map(identifier))),
  ];
}

/** Other names of the subject, each in DER. */
export function listNames(names: readonly Buffer[]): Buffer {
  return extension('2.5.29.17', sequence(...names));
}

const yes = der(0x01, Buffer.from([0xff]));

/** To sign certificates, and lists of those that do not count any more. */
const authorityExtensions = [
  extension('2.5.29.19', sequence(yes), 'critical'),
  extension('2.5.29.15', bitsOf(0x06), 'critical'),
];

function extension(type: string, value: Buffer, critical?: 'critical'): Buffer {
  return sequence(identifier(type), ...(critical ? [yes] : []), octets(value));
}

/** Bits in one byte, the highest first. Those behind the last one that is set do not count. */
function bitsOf(byte: number): Buffer {
  const unused = 31 - Math.clz32(byte & -byte);
  return der(0x03, Buffer.from([unused, byte]));
}

function hostName(host: string): Buffer {
  const isAddress = /^[\d.]+$/.test(host);
  return isAddress
    ? der(0x87, Buffer.from(host.split('.').map(Number)))
    : der(0x82, Buffer.from(host));
}

function publicKeyOf(key: KeyObject): Buffer {
  return createPublicKey(key).export({ type: 'spki', format: 'der' });
}

/** By which a certificate and its issuer's are matched. */
function fingerprint(publicKey: Buffer): Buffer {
  return createHash('sha256').update(publicKey).digest().subarray(0, 20);
}
