import type { Credentials } from 'course/kit';
import fc from 'fast-check';
import { ann, forged, plain, server } from './certificates.ts';
import { token } from './tokens.ts';
import { bootstrapToken, claims, web } from './world.ts';

/** A request, and what must become of it. In words when a property fails. */
export interface AnyRequest {
  readonly credentials: Credentials;
  readonly anonymous: boolean;
  /** What the certificate and the token are worth each: a name, 'wrong', or undefined for nothing shown. */
  readonly worth: readonly (string | undefined)[];
}

type Shown = readonly [label: string, shown: string | undefined, worth: string | undefined];

const certificate: Shown[] = [
  ['no certificate', undefined, undefined],
  ["ann's certificate", ann, 'ann'],
  ["plain's certificate", plain, 'plain'],
  ['a forged certificate', forged, 'wrong'],
  ['a server certificate', server, 'wrong'],
];

const authorization: Shown[] = [
  ['no header', undefined, undefined],
  ['Basic YTpi', 'Basic YTpi', undefined],
  ['an empty token', 'Bearer ', undefined],
  ['Bearer nonsense', 'Bearer nonsense', 'wrong'],
  ['a valid service account token', `Bearer ${token(claims())}`, web.name],
  ['an expired service account token', `bearer ${token(claims({ exp: 1 }))}`, 'wrong'],
  ['a token from an unknown issuer', `Bearer ${token(claims({ iss: 'x' }))}`, 'wrong'],
  ['a valid bootstrap token', `bearer ${bootstrapToken}`, 'system:bootstrap:abcdef'],
  ['an invalid bootstrap token', `Bearer ${bootstrapToken.replace('0', 'x')}`, 'wrong'],
];

export const anyRequest: fc.Arbitrary<AnyRequest> = fc
  .tuple(fc.constantFrom(...certificate), fc.constantFrom(...authorization), fc.boolean())
  .map(([[one, pem, first], [two, header, second], anonymous]) => ({
    credentials: {
      headers: header === undefined ? {} : { authorization: [header] },
      ...(pem !== undefined && { clientCertificate: pem }),
    },
    anonymous,
    worth: [first, second],
    ...told(`${one}, ${two}, anonymous ${anonymous ? 'allowed' : 'not allowed'}`),
  }));

/** The first right credential counts; if there is none, a wrong one does; if there is none either, the switch. */
export function modelOfRequest({ worth, anonymous }: AnyRequest): string {
  const right = worth.find((each) => each !== undefined && each !== 'wrong');
  if (right) return right;
  return !worth.includes('wrong') && anonymous
    ? 'system:anonymous'
    : 'throws ApiError 401 Unauthorized';
}

/** How a value is told when a property fails. */
function told(text: string): { toString(): string } {
  const tell = () => text;
  return { toString: tell, [fc.toStringMethod]: tell } as { toString(): string };
}
