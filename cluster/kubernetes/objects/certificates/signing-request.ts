import { fromBase64, utf8 } from 'course/kit';
import { type DerValue, readDer, readIdentifier } from './read-der.ts';

/** What somebody asks for who wants a certificate. Parts of it stand here as they came, in DER. */
export interface SigningRequest {
  readonly subject: Uint8Array;
  /** The subject's CN, the last if there are several: a user's name. */
  readonly commonName: string;
  /** The subject's O values: a user's groups. */
  readonly organizations: readonly string[];
  readonly publicKey: Uint8Array;
  /** Other names of the subject. */
  readonly names: readonly SubjectName[];
  /** What the owner of the key has signed. */
  readonly signed: Uint8Array;
  /** `1.2.840.113549.1.1.11` is RSA with SHA-256. */
  readonly algorithm: string;
  readonly signature: Uint8Array;
}

export interface SubjectName {
  readonly type: 'email' | 'DNS' | 'URI' | 'IP' | 'other';
  readonly whole: Uint8Array;
}

const identifiers = {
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
 * Reads the `spec.request` of a CertificateSigningRequest: base64 of the text that `openssl req -new` writes. Throws Error with what
 * is wrong. Nobody has looked yet whether the signature is right. Upstream: RFC 2986.
 */
export function readSigningRequest(request: string): SigningRequest {
  const [content, algorithm, signature] = children(readDer(readPem(request))[0]);
  const [, subject, publicKey, ...attributes] = children(content);
  if (!subject || !publicKey || !algorithm || !signature)
    throw new Error('asn1: structure error: not a certificate request');
  const parts = children(subject).flatMap((set) => children(set).map(children));
  const textsOf = (identifier: string) =>
    parts.filter(([type]) => isCalled(type, identifier)).map(([, text]) => utf8(text!.content));
  return {
    subject: subject.whole,
    commonName: textsOf(identifiers.commonName).at(-1) ?? '',
    organizations: textsOf(identifiers.organization),
    publicKey: publicKey.whole,
    names: readNames(attributes[0]),
    signed: content!.whole,
    algorithm: readIdentifier(children(algorithm)[0]!.content),
    // The first byte says how many bits of the last one do not count: none.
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

/** The other names are one of the extensions that the certificate is to have, and those are an attribute of the request. */
function readNames(attributes: DerValue | undefined): SubjectName[] {
  const asked = children(attributes)
    .map(children)
    .find(([type]) => isCalled(type, identifiers.extensionRequest));
  const extensions = children(children(asked?.[1])[0]).map(children);
  const names = extensions.find(([type]) => isCalled(type, identifiers.alternativeNames))?.at(-1);
  return children(names && readDer(names.content)[0]).map(({ tag, whole }) => ({
    type: nameTypes[tag] ?? 'other',
    whole,
  }));
}

function children(value: DerValue | undefined): DerValue[] {
  return value ? readDer(value.content) : [];
}

function isCalled(type: DerValue | undefined, identifier: string): boolean {
  return type !== undefined && readIdentifier(type.content) === identifier;
}
