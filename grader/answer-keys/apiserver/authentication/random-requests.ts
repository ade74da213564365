import type { Credentials } from 'course/kit';
import * as fc from 'fast-check';
import { ann, forged, plain, server } from './certificates.ts';
import { bootstrapToken, claims, webUser } from './fixtures.ts';
import { signToken } from './tokens.ts';

/**
 * A random request, with enough information to predict its outcome. Prints as a short description
 * when a property fails.
 */
export interface RandomRequest {
  readonly credentials: Credentials;
  readonly anonymous: boolean;
  /**
   * The outcome of the certificate and of the token: a user name, 'wrong' if it's invalid, or
   * undefined if it's absent.
   */
  readonly worth: readonly (string | undefined)[];
}

type CredentialOption = readonly [
  label: string,
  shown: string | undefined,
  worth: string | undefined,
];

const certificateOptions: CredentialOption[] = [
  ['no certificate', undefined, undefined],
  ["ann's certificate", ann, 'ann'],
  ["plain's certificate", plain, 'plain'],
  ['a forged certificate', forged, 'wrong'],
  ['a server certificate', server, 'wrong'],
];

const authorizationOptions: CredentialOption[] = [
  ['no header', undefined, undefined],
  ['a Basic header', 'Basic YTpi', undefined],
  ['an empty token', 'Bearer ', undefined],
  ['an unknown token', 'Bearer nonsense', 'wrong'],
  ['a valid service account token', `Bearer ${signToken(claims())}`, webUser.name],
  ['an expired service account token', `bearer ${signToken(claims({ exp: 1 }))}`, 'wrong'],
  ['a token from an unknown issuer', `Bearer ${signToken(claims({ iss: 'x' }))}`, 'wrong'],
  ['a valid bootstrap token', `bearer ${bootstrapToken}`, 'system:bootstrap:abcdef'],
  ['an invalid bootstrap token', `Bearer ${bootstrapToken.replace('0', 'x')}`, 'wrong'],
];

export const anyRequest: fc.Arbitrary<RandomRequest> = fc
  .tuple(
    fc.constantFrom(...certificateOptions),
    fc.constantFrom(...authorizationOptions),
    fc.boolean(),
  )
  .map(
    ([
      [certificateLabel, pem, certificateOutcome],
      [headerLabel, header, tokenOutcome],
      anonymous,
    ]) => ({
      credentials: {
        headers: header === undefined ? {} : { authorization: [header] },
        ...(pem !== undefined && { clientCertificate: pem }),
      },
      anonymous,
      worth: [certificateOutcome, tokenOutcome],
      ...printedAs(`${certificateLabel} and ${headerLabel}, and anonymous is ${anonymous}`),
    }),
  );

/**
 * Predicts the outcome. The first valid credential wins. Failing that, an invalid one causes a 401.
 * With no credentials, the `anonymous` setting decides.
 */
export function expectedOutcome({ worth, anonymous }: RandomRequest): string {
  const userName = worth.find((each) => each !== undefined && each !== 'wrong');
  if (userName) return userName;
  return !worth.includes('wrong') && anonymous
    ? 'system:anonymous'
    : 'throws ApiError 401 Unauthorized';
}

/** Returns the properties that make a value print as `text` when a property fails. */
function printedAs(text: string): { toString(): string } {
  const print = () => text;
  return { toString: print, [fc.toStringMethod]: print } as { toString(): string };
}
