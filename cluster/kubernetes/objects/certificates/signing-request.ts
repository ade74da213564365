import { fromBase64, utf8 } from 'course/kit';
import { type DerValue, readDer, readIdentifier } from './read-der.ts';

/** A parsed PKCS #10 certificate request. The byte fields hold raw DER. */
export interface SigningRequest {
  readonly subject: Uint8Array;
  /** The subject's CN, which is the user name. If there are several, the last one wins. */
  readonly commonName: string;
  /** The subject's O values, which are the user's groups. */
  readonly organizations: readonly string[];
  readonly publicKey: Uint8Array;
  /** The subject alternative names. */
  readonly names: readonly SubjectName[];
  /** The bytes that the signature covers. */
  readonly signed: Uint8Array;
  /** The signature algorithm's OID. For example, `1.2.840.113549.1.1.11` is RSA with SHA-256. */
  readonly algorithm: string;
  readonly signature: Uint8Array;
}

export interface SubjectName {
  readonly type: 'email' | 'DNS' | 'URI' | 'IP' | 'other';
  readonly raw: Uint8Array;
}

const oids = {
  commonName: '2.5.4.3',
  organization: '2.5.4.10',
  extensionRequest: '1.2.840.113549.1.9.14',
  alternativeNames: '2.5.29.17',
};

const nameTypes: Readonly<Record<number, SubjectName['type']>> = {
  129: 'email',
  130: 'DNS',
  134: 'URI',
  135: 'IP',
};

/**
 * Parses a CertificateSigningRequest's `spec.request`, the base64-encoded output of
 * `openssl req -new`. Throws if it's malformed. Doesn't verify the signature.
 * Upstream: RFC 2986.
 */
export function readSigningRequest(request: string): SigningRequest {
  const [content, algorithm, signature] = children(readDer(readPem(request))[0]);
  const [, subject, publicKey, ...attributes] = children(content);
  if (!subject || !publicKey || !algorithm || !signature)
    throw new Error('asn1: structure error: not a certificate request');
  const parts = children(subject).flatMap((set) => children(set).map(children));
  const valuesOf = (oid: string) =>
    parts.filter(([type]) => hasOid(type, oid)).map(([, text]) => utf8(text!.content));
  return {
    subject: subject.raw,
    commonName: valuesOf(oids.commonName).at(-1) ?? '',
    organizations: valuesOf(oids.organization),
    publicKey: publicKey.raw,
    names: readNames(attributes[0]),
    signed: content!.raw,
    algorithm: readIdentifier(children(algorithm)[0]!.content),
    // Skip the first byte, the number of unused bits, which is always 0.
    signature: signature.content.subarray(1),
  };
}

function readPem(request: string): Uint8Array {
  const text = utf8(fromBase64(request.replace(/\s/g, '')));
  const [, type, body = ''] =
    /-----BEGIN ([A-Z0-9 ]+)-----([\s\S]*?)-----END \1-----/.exec(text) ?? [];
  if (type !== 'CERTIFICATE REQUEST') throw new Error('PEM block type must be CERTIFICATE REQUEST');
  return fromBase64(body.replace(/\s/g, ''));
}

/** Reads the subject alternative names from the request's extensionRequest attribute. */
function readNames(attributes: DerValue | undefined): SubjectName[] {
  const extensionRequest = children(attributes)
    .map(children)
    .find(([type]) => hasOid(type, oids.extensionRequest));
  const extensions = children(children(extensionRequest?.[1])[0]).map(children);
  const names = extensions.find(([type]) => hasOid(type, oids.alternativeNames))?.at(-1);
  return children(names && readDer(names.content)[0]).map(({ tag, raw }) => ({
    type: nameTypes[tag] ?? 'other',
    raw,
  }));
}

function children(value: DerValue | undefined): DerValue[] {
  return value ? readDer(value.content) : [];
}

function hasOid(type: DerValue | undefined, oid: string): boolean {
  return type !== undefined && readIdentifier(type.content) === oid;
}
