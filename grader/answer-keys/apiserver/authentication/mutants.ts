// biome-ignore-all lint/suspicious/noTemplateCurlyInString: parts of the reference

import type { Mutant } from '../../../author/mutant.ts';

/** Mistakes that people make with credentials. */
export const mutants: Mutant[] = [
  {
    name: 'stops-at-the-first-wrong-credential',
    find: '      wrong.push(error.message);',
    replace: '      throw error;',
    fails: [
      'A chain > a wrong credential leaves it to the next, too (rule 2)',
      'A chain > the CredentialError says what each of them said (rule 3)',
    ],
  },
  {
    name: 'stops-at-the-first-with-nothing-to-say',
    find: '      if (user) return user;',
    replace: '      return user;',
    fails: ['A chain > one that has nothing to say leaves it to the next (rule 2)'],
  },
  {
    name: 'takes-wrong-for-nothing',
    find: "  if (wrong.length > 0) throw new CredentialError(wrong.join('; '));\n",
    replace: '',
    fails: [
      'A chain > wrong for one, unknown to all others: CredentialError (rule 3)',
      'A chain > the CredentialError says what each of them said (rule 3)',
    ],
  },
  {
    name: 'an-error-without-a-message-is-none',
    find: 'if (wrong.length > 0) throw',
    replace: "if (wrong.join('') !== '') throw",
    fails: ['A chain > wrong for one, unknown to all others: CredentialError (rule 3)'],
  },
  {
    name: 'tells-only-the-last-reason',
    find: "new CredentialError(wrong.join('; '))",
    replace: 'new CredentialError(wrong.at(-1))',
    fails: ['A chain > the CredentialError says what each of them said (rule 3)'],
  },
  {
    name: 'takes-an-outage-for-a-wrong-credential',
    find: '      if (!(error instanceof CredentialError)) throw error;\n',
    replace: '      if (!(error instanceof Error)) throw error;\n',
    fails: [
      'A chain > an error that is not about the credential goes through at once (rule 4)',
      'The door > an error that is not about the credential goes through (rule 7)',
    ],
  },
  {
    name: 'lets-the-wrong-in-as-anonymous',
    find: 'throw error instanceof CredentialError ? unauthorized() : error;',
    replace: 'if (!(error instanceof CredentialError)) throw error;',
    fails: [
      'The door > a request that shows something wrong is not anonymous (rule 7)',
      'The door > the 401 does not say why (rule 7)',
    ],
  },
  {
    name: 'an-outage-is-a-401',
    find: 'throw error instanceof CredentialError ? unauthorized() : error;',
    replace: 'throw unauthorized();',
    fails: ['The door > an error that is not about the credential goes through (rule 7)'],
  },
  {
    name: 'tells-the-client-why',
    find: 'error instanceof CredentialError ? unauthorized()',
    replace: 'error instanceof CredentialError ? unauthorized(error.message)',
    fails: ['The door > the 401 does not say why (rule 7)'],
  },
  {
    name: 'anonymous-is-always-allowed',
    find: '  if (!anonymous) throw unauthorized();\n',
    replace: '',
    fails: [
      'The door > where nobody can be anonymous, a request that shows nothing gets a 401 (rule 6)',
    ],
  },
  {
    name: 'forgets-the-group-of-known-users',
    find: 'return addAuthenticated(user);',
    replace: 'return user;',
    fails: ['The door > a known user comes in, and is in system:authenticated (rule 5)'],
  },
  {
    name: 'bearer-must-be-spelled-so',
    find: "scheme?.toLowerCase() !== 'bearer'",
    replace: "scheme !== 'Bearer'",
    fails: ['Bearer tokens > the word may be written in any case, the token not (rule 8)'],
  },
  {
    name: 'the-token-in-lower-case',
    find: "(headers.authorization?.[0] ?? '').trim()",
    replace: "(headers.authorization?.[0] ?? '').toLowerCase()",
    fails: ['Bearer tokens > the word may be written in any case, the token not (rule 8)'],
  },
  {
    name: 'takes-any-scheme-for-a-token',
    find: "scheme?.toLowerCase() !== 'bearer' || !token",
    replace: '!scheme || !token',
    fails: [
      'Bearer tokens > only the first value of the header counts (rule 8)',
      'Bearer tokens > another scheme is no credential (rule 9)',
    ],
  },
  {
    name: 'looks-only-at-the-end-of-the-scheme',
    find: "scheme?.toLowerCase() !== 'bearer'",
    replace: "!scheme?.toLowerCase().endsWith('bearer')",
    fails: ['Bearer tokens > another scheme is no credential (rule 9)'],
  },
  {
    name: 'asks-about-an-empty-token',
    find: ".trim().split(' ');\n  if (scheme?.toLowerCase() !== 'bearer' || !token)",
    replace: ".split(' ');\n  if (scheme?.toLowerCase() !== 'bearer' || token === undefined)",
    fails: ['Bearer tokens > no token, or an empty one, is no credential (rule 9)'],
  },
  {
    name: 'an-unknown-token-is-anonymous',
    find: "  must(user, 'nobody knows this bearer token');\n",
    replace: '',
    fails: [
      'Bearer tokens > the word may be written in any case, the token not (rule 8)',
      'Bearer tokens > a token that nobody knows is wrong (rule 10)',
    ],
  },
  {
    name: 'judges-tokens-of-others',
    find: '  if (!read || !issuers.some((issuer) => issuer === read.claims.iss)) return undefined;',
    replace:
      "  if (!read) return undefined;\n  must(issuers.some((issuer) => issuer === read.claims.iss), 'foreign issuer');",
    fails: [
      'Service account tokens > the token of another issuer is not ours to judge, however wrong it is (rule 11)',
    ],
  },
  {
    name: 'only-the-first-issuer-is-ours',
    find: '!issuers.some((issuer) => issuer === read.claims.iss)',
    replace: 'issuers[0] !== read.claims.iss',
    fails: ['Service account tokens > each of our issuers is ours (rule 11)'],
  },
  {
    name: 'never-looks-at-the-signature',
    find: "  must(isSignedBy(keys, read), 'invalid signature');\n",
    replace: '',
    fails: [
      'Service account tokens > a token that was changed, or signed with another key, is wrong (rule 12)',
      'Service account tokens > a token that says it needs no signature, or another kind, is wrong (rule 12)',
    ],
  },
  {
    name: 'an-unsigned-token-is-not-ours',
    find: "  must(isSignedBy(keys, read), 'invalid signature');\n",
    replace: '  if (!isSignedBy(keys, read)) return undefined;\n',
    fails: [
      'Service account tokens > a token that was changed, or signed with another key, is wrong (rule 12)',
    ],
  },
  {
    name: 'looks-things-up-before-the-signature',
    find: "  must(isSignedBy(keys, read), 'invalid signature');\n",
    replace:
      "  findServiceAccount(claims, lookup, now);\n  must(isSignedBy(keys, read), 'invalid signature');\n",
    fails: [
      'Service account tokens > nothing is looked up for a token that none of our keys has signed (rule 12)',
    ],
  },
  {
    name: 'looks-things-up-at-another-time',
    find: 'return findServiceAccount(claims, lookup, now);',
    replace: 'return findServiceAccount(claims, lookup, now / 1000);',
    fails: [
      'Service account tokens > a right signature is not enough when the account or the Pod is gone (rule 13)',
    ],
  },
  {
    name: 'compares-the-beginning-of-the-issuer',
    find: 'issuer === read.claims.iss',
    replace: 'read.claims.iss?.startsWith(issuer)',
    fails: [
      'Service account tokens > the token of another issuer is not ours to judge, however wrong it is (rule 11)',
    ],
  },
  {
    name: 'is-meant-for-anybody',
    find: "  must(isMeantFor(audiences, claims), 'not meant for us');\n",
    replace: '',
    fails: ['Time and audience > a token must be meant for us (rule 15)'],
  },
  {
    name: 'searches-the-audience-in-a-text',
    find: 'named.some((name) => audiences.includes(name))',
    replace: 'audiences.some((name) => aud.includes(name))',
    fails: ['Time and audience > aud can be one text, and whole texts are compared (rule 15)'],
  },
  {
    name: 'only-the-first-audience-counts',
    find: 'named.some((name) => audiences.includes(name))',
    replace: 'audiences.includes(named[0]!)',
    fails: ['Time and audience > one of its audiences is enough, and one of our names (rule 15)'],
  },
  {
    name: 'no-audience-is-nobody',
    find: 'named.length === 0 || ',
    replace: '',
    fails: [
      'Service account tokens > names the service account and its groups (rule 13)',
      'Time and audience > a token that names no audience is meant for us (rule 15)',
    ],
  },
  {
    name: 'times-are-milliseconds',
    find: 'exp * 1000 >= now',
    replace: 'exp >= now',
    fails: ['Time and audience > an expired token is wrong (rule 14)'],
  },
  {
    name: 'the-epoch-is-no-time',
    find: 'return exp * 1000 >=',
    replace: 'return (exp || Infinity) * 1000 >=',
    fails: ['Time and audience > an exp of 0 is a time, and long past (rule 14)'],
  },
  {
    name: 'no-leeway-for-exp',
    find: 'exp * 1000 >= now - leewayMs',
    replace: 'exp * 1000 >= now',
    fails: ['Time and audience > exp can be 60 s in the past, and no more (rule 14)'],
  },
  {
    name: 'no-leeway-for-nbf',
    find: '<= now + leewayMs',
    replace: '<= now',
    fails: ['Time and audience > nbf and iat can be 60 s in the future, and no more (rule 14)'],
  },
  {
    name: 'does-not-look-at-iat',
    find: 'Math.max(nbf, iat)',
    replace: 'nbf',
    fails: ['Time and audience > nbf and iat can be 60 s in the future, and no more (rule 14)'],
  },
  {
    name: 'looks-at-iat-only-without-nbf',
    find: 'Math.max(nbf, iat)',
    replace: '(nbf || iat)',
    fails: ['Time and audience > nbf and iat can be 60 s in the future, and no more (rule 14)'],
  },
  {
    name: 'a-token-goes-before-the-certificate',
    find: '    (request) => authenticateCertificate(authorities, request, now),\n    (request) => authenticateBearer(tokens, request, now),\n',
    replace:
      '    (request) => authenticateBearer(tokens, request, now),\n    (request) => authenticateCertificate(authorities, request, now),\n',
    fails: ['All together > a certificate goes before a token (rule 16)'],
  },
  {
    name: 'forgets-bootstrap-tokens',
    find: '  if (bootstrapSecrets)\n    tokens.push((token) => authenticateBootstrapToken(bootstrapSecrets, token, now));\n',
    replace: '',
    fails: [
      'All together > a bootstrap token finds its authenticator (rule 16)',
      'All together > one of two credentials can be wrong (rules 2 and 16)',
    ],
  },
  {
    name: 'lets-everybody-be-anonymous',
    find: 'return authenticate(chain, credentials, anonymous, now);',
    replace: 'return authenticate(chain, credentials, true, now);',
    fails: [
      'All together > a request that shows nothing is anonymous, where that is allowed (rules 6 and 16)',
    ],
  },
  {
    name: 'takes-the-letters-of-a-token',
    find: "(headers.authorization?.[0] ?? '').trim().split(' ');",
    replace: "/^(bearer) ([\\w.-]+)/i.exec(headers.authorization?.[0] ?? '')?.slice(1) ?? [];",
    fails: ['Bearer tokens > the authenticators get the whole token (rule 10)'],
  },
  {
    name: 'remembers-right-signatures',
    find: "must(isSignedBy(keys, read), 'invalid signature');",
    replace: `const known = ((globalThis as { signed?: Set<string> }).signed ??= new Set());
  must(known.has(token) || isSignedBy(keys, read), 'invalid signature');
  known.add(token);`,
    fails: [
      'Service account tokens > a key that is no longer ours does not count, nor do no keys at all (rule 12)',
    ],
  },
  {
    name: 'splits-the-text-of-an-audience',
    find: "typeof aud === 'string' ? [aud] : aud",
    replace: "typeof aud === 'string' ? aud.split(' ') : aud",
    fails: ['Time and audience > aud can be one text, and whole texts are compared (rule 15)'],
  },
  {
    name: 'a-wrong-credential-hides-an-error',
    find: 'if (!(error instanceof CredentialError)) throw error;',
    replace: 'if (!(error instanceof CredentialError) && wrong.length === 0) throw error;',
    fails: ['A chain > an error that is not about the credential goes through at once (rule 4)'],
  },
  {
    name: 'looks-at-nbf-only-without-iat',
    find: 'Math.max(nbf, iat)',
    replace: '(iat || nbf)',
    fails: ['Time and audience > nbf and iat can be 60 s in the future, and no more (rule 14)'],
  },
  {
    name: 'tokens-without-exp-end-after-a-day',
    find: '{ exp = Infinity, nbf = 0, iat = 0 }',
    replace: '{ nbf = 0, iat = 0, exp = iat ? iat + 86_400 : Infinity }',
    fails: ['Time and audience > a token can live for many years (rule 14)'],
  },
  {
    name: 'a-token-that-was-early-stays-wrong',
    find: `  must(isTimely(claims, now), 'expired, or not valid yet');
  must(isMeantFor(audiences, claims), 'not meant for us');
  return findServiceAccount(claims, lookup, now);
}`,
    replace: `  if (!isTimely(claims, now)) untimely.add(token);
  must(!untimely.has(token), 'expired, or not valid yet');
  must(isMeantFor(audiences, claims), 'not meant for us');
  return findServiceAccount(claims, lookup, now);
}

const untimely = new Set<string>();`,
    fails: ['Time and audience > nbf and iat can be 60 s in the future, and no more (rule 14)'],
  },
  {
    name: 'takes-the-issuers-for-audiences',
    find: 'isMeantFor(audiences, claims)',
    replace: 'isMeantFor([...audiences, ...issuers], claims)',
    fails: ['Time and audience > an issuer is not one of our audiences (rule 15)'],
  },
  {
    name: 'a-failed-lookup-makes-the-token-wrong',
    find: 'return findServiceAccount(claims, lookup, now);',
    replace:
      'try { return findServiceAccount(claims, lookup, now); } catch (error) { throw new CredentialError((error as Error).message); }',
    fails: [
      'Service account tokens > a token is not wrong because lookup cannot find out (rules 4 and 13)',
    ],
  },
  {
    name: 'takes-an-api-error-for-a-wrong-credential',
    find: 'if (!(error instanceof CredentialError)) throw',
    replace:
      "if (!(error instanceof CredentialError) && (error as Error).name !== 'ApiError') throw",
    fails: ['A chain > an error that is not about the credential goes through at once (rule 4)'],
  },
  {
    name: 'asks-only-the-first-authority',
    find: 'authenticateCertificate(authorities,',
    replace: 'authenticateCertificate(authorities.slice(0, 1),',
    fails: ['All together > each of the authorities counts (rule 16)'],
  },
];
