import { X509Certificate } from 'node:crypto';

/** The contents of an X.509 certificate. Don't trust them until `isIssuedBy` confirms a known authority. */
export interface Certificate {
  /** The user name: the subject's last CN, or '' if it has none. */
  readonly commonName: string;
  /** The subject's O values, in order, used as the user's groups. */
  readonly organizations: readonly string[];
  /** The first valid moment, in milliseconds since 1970. */
  readonly notBefore: number;
  /** The last valid moment, in milliseconds since 1970. */
  readonly notAfter: number;
  /** Whether it may sign other certificates. */
  readonly isAuthority: boolean;
  /** The key's permitted uses as object identifiers, if the certificate restricts them. Authentication then requires `clientAuth`. */
  readonly extendedKeyUsage: readonly string[] | undefined;
  /** The certificate in DER form. Its `sha256` is the fingerprint. */
  readonly raw: Uint8Array;
}

/** The extended key usage for client authentication, id-kp-clientAuth. */
export const clientAuth = '1.3.6.1.5.5.7.3.2';

/** Parses the first certificate in a PEM string. Throws Error if the string isn't a certificate. See RFC 5280. */
export function parseCertificate(pem: string): Certificate {
  const certificate = readPem(pem);
  // Only the legacy form keeps the names separate. In `subject`, one name could contain another.
  const subject = certificate.toLegacyObject().subject as unknown as Record<string, Names>;
  return {
    commonName: toArray(subject.CN).at(-1) ?? '',
    organizations: toArray(subject.O),
    notBefore: Date.parse(certificate.validFrom),
    notAfter: Date.parse(certificate.validTo),
    isAuthority: certificate.ca,
    extendedKeyUsage: certificate.keyUsage as readonly string[] | undefined,
    raw: new Uint8Array(certificate.raw),
  };
}

/**
 * Reports whether the authority issued the certificate and the signature is valid. Both arguments are PEM strings. Doesn't
 * check validity periods or permitted uses. Throws Error if either string isn't a certificate.
 */
export function isIssuedBy(pem: string, authorityPem: string): boolean {
  const certificate = readPem(pem);
  const authority = readPem(authorityPem);
  return (
    authority.ca && certificate.checkIssued(authority) && certificate.verify(authority.publicKey)
  );
}

type Names = string | readonly string[] | undefined;

function toArray(names: Names): readonly string[] {
  return names === undefined ? [] : typeof names === 'string' ? [names] : names;
}

function readPem(pem: string): X509Certificate {
  try {
    return new X509Certificate(pem);
  } catch (error) {
    const start = JSON.stringify(pem.slice(0, 40));
    throw new Error(`this is not a certificate (${(error as Error).message}): ${start}...`);
  }
}
