// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are fragments of the reference solution

import type { Mutant } from '../../../author/mutant.ts';

/** Common mistakes in checking credentials. */
export const mutants: Mutant[] = [
  {
    name: 'stops-at-the-first-wrong-credential',
    find: '      errors.push(error.message);',
    replace: '      throw error;',
    fails: [
      'Authenticator chain > moves on when an authenticator throws a CredentialError (rule 2)',
      "Authenticator chain > includes every authenticator's message in the CredentialError (rule 3)",
    ],
  },
  {
    name: 'stops-at-the-first-with-nothing-to-say',
    find: '      if (user) return user;',
    replace: '      return user;',
    fails: ['Authenticator chain > moves on when an authenticator returns undefined (rule 2)'],
  },
  {
    name: 'takes-wrong-for-nothing',
    find: "  if (errors.length > 0) throw new CredentialError(errors.join('; '));\n",
    replace: '',
    fails: [
      'Authenticator chain > throws a CredentialError if one authenticator does and none recognizes the user (rule 3)',
      "Authenticator chain > includes every authenticator's message in the CredentialError (rule 3)",
    ],
  },
  {
    name: 'an-error-without-a-message-is-none',
    find: 'if (errors.length > 0) throw',
    replace: "if (errors.join('') !== '') throw",
    fails: [
      'Authenticator chain > throws a CredentialError if one authenticator does and none recognizes the user (rule 3)',
    ],
  },
  {
    name: 'tells-only-the-last-reason',
    find: "new CredentialError(errors.join('; '))",
    replace: 'new CredentialError(errors.at(-1))',
    fails: [
      "Authenticator chain > includes every authenticator's message in the CredentialError (rule 3)",
    ],
  },
  {
    name: 'takes-an-outage-for-a-wrong-credential',
    find: '      if (!(error instanceof CredentialError)) throw error;\n',
    replace: '      if (!(error instanceof Error)) throw error;\n',
    fails: [
      "Authenticator chain > immediately propagates an error that isn't a CredentialError (rule 4)",
      "Anonymous or 401 > propagates an error that isn't a CredentialError (rule 7)",
    ],
  },
  {
    name: 'lets-the-wrong-in-as-anonymous',
    find: 'throw error instanceof CredentialError ? unauthorized() : error;',
    replace: 'if (!(error instanceof CredentialError)) throw error;',
    fails: [
      "Anonymous or 401 > doesn't treat a request with an invalid credential as anonymous (rule 7)",
      "Anonymous or 401 > doesn't reveal the reason for a 401 (rule 7)",
    ],
  },
  {
    name: 'an-outage-is-a-401',
    find: 'throw error instanceof CredentialError ? unauthorized() : error;',
    replace: 'throw unauthorized();',
    fails: ["Anonymous or 401 > propagates an error that isn't a CredentialError (rule 7)"],
  },
  {
    name: 'tells-the-client-why',
    find: 'error instanceof CredentialError ? unauthorized()',
    replace: 'error instanceof CredentialError ? unauthorized(error.message)',
    fails: ["Anonymous or 401 > doesn't reveal the reason for a 401 (rule 7)"],
  },
  {
    name: 'anonymous-is-always-allowed',
    find: '  if (!anonymous) throw unauthorized();\n',
    replace: '',
    fails: [
      'Anonymous or 401 > responds with 401 to a request with no credentials if anonymous is disabled (rule 6)',
    ],
  },
  {
    name: 'forgets-the-group-of-known-users',
    find: 'return addAuthenticated(user);',
    replace: 'return user;',
    fails: ['Anonymous or 401 > adds a recognized user to system:authenticated (rule 5)'],
  },
  {
    name: 'bearer-must-be-spelled-so',
    find: "scheme?.toLowerCase() !== 'bearer'",
    replace: "scheme !== 'Bearer'",
    fails: ['Bearer tokens > ignores the case of the word Bearer, but not of the token (rule 8)'],
  },
  {
    name: 'the-token-in-lower-case',
    find: "(headers.authorization?.[0] ?? '').trim()",
    replace: "(headers.authorization?.[0] ?? '').toLowerCase()",
    fails: ['Bearer tokens > ignores the case of the word Bearer, but not of the token (rule 8)'],
  },
  {
    name: 'takes-any-scheme-for-a-token',
    find: "scheme?.toLowerCase() !== 'bearer' || !token",
    replace: '!scheme || !token',
    fails: [
      "Bearer tokens > uses only the header's first value (rule 8)",
      'Bearer tokens > returns undefined for a different scheme (rule 9)',
    ],
  },
  {
    name: 'looks-only-at-the-end-of-the-scheme',
    find: "scheme?.toLowerCase() !== 'bearer'",
    replace: "!scheme?.toLowerCase().endsWith('bearer')",
    fails: ['Bearer tokens > returns undefined for a different scheme (rule 9)'],
  },
  {
    name: 'asks-about-an-empty-token',
    find: ".trim().split(' ');\n  if (scheme?.toLowerCase() !== 'bearer' || !token)",
    replace: ".split(' ');\n  if (scheme?.toLowerCase() !== 'bearer' || token === undefined)",
    fails: ['Bearer tokens > returns undefined for a missing or empty token (rule 9)'],
  },
  {
    name: 'an-unknown-token-is-anonymous',
    find: "  ensure(user, 'nobody knows this bearer token');\n",
    replace: '',
    fails: [
      'Bearer tokens > ignores the case of the word Bearer, but not of the token (rule 8)',
      'Bearer tokens > rejects a token that no authenticator recognizes (rule 10)',
    ],
  },
  {
    name: 'judges-tokens-of-others',
    find: '  if (!read || !issuers.some((issuer) => issuer === read.claims.iss)) return undefined;',
    replace:
      "  if (!read) return undefined;\n  ensure(issuers.some((issuer) => issuer === read.claims.iss), 'foreign issuer');",
    fails: [
      "Service account tokens > returns undefined for another issuer's token, however invalid it is (rule 11)",
    ],
  },
  {
    name: 'only-the-first-issuer-is-ours',
    find: '!issuers.some((issuer) => issuer === read.claims.iss)',
    replace: 'issuers[0] !== read.claims.iss',
    fails: ['Service account tokens > accepts tokens from each of our issuers (rule 11)'],
  },
  {
    name: 'never-looks-at-the-signature',
    find: "  ensure(isSignedBy(keys, read), 'invalid signature');\n",
    replace: '',
    fails: [
      'Service account tokens > rejects a token that was modified or signed with an unknown key (rule 12)',
      'Service account tokens > rejects a token that claims to be unsigned or to use another algorithm (rule 12)',
    ],
  },
  {
    name: 'an-unsigned-token-is-not-ours',
    find: "  ensure(isSignedBy(keys, read), 'invalid signature');\n",
    replace: '  if (!isSignedBy(keys, read)) return undefined;\n',
    fails: [
      'Service account tokens > rejects a token that was modified or signed with an unknown key (rule 12)',
    ],
  },
  {
    name: 'looks-things-up-before-the-signature',
    find: "  ensure(isSignedBy(keys, read), 'invalid signature');\n",
    replace:
      "  findServiceAccount(claims, lookup, now);\n  ensure(isSignedBy(keys, read), 'invalid signature');\n",
    fails: [
      'Service account tokens > looks nothing up for a token that none of our keys signed (rule 12)',
    ],
  },
  {
    name: 'looks-things-up-at-another-time',
    find: 'return findServiceAccount(claims, lookup, now);',
    replace: 'return findServiceAccount(claims, lookup, now / 1000);',
    fails: [
      'Service account tokens > rejects a validly signed token if its account or Pod is gone (rule 13)',
    ],
  },
  {
    name: 'compares-the-beginning-of-the-issuer',
    find: 'issuer === read.claims.iss',
    replace: 'read.claims.iss?.startsWith(issuer)',
    fails: [
      "Service account tokens > returns undefined for another issuer's token, however invalid it is (rule 11)",
    ],
  },
  {
    name: 'is-meant-for-anybody',
    find: "  ensure(hasAudience(audiences, claims), 'not meant for us');\n",
    replace: '',
    fails: ['Time and audience > rejects a token meant for a different audience (rule 15)'],
  },
  {
    name: 'searches-the-audience-in-a-text',
    find: 'named.some((name) => audiences.includes(name))',
    replace: 'audiences.some((name) => aud.includes(name))',
    fails: [
      'Time and audience > accepts a single string as aud, and compares whole strings (rule 15)',
    ],
  },
  {
    name: 'only-the-first-audience-counts',
    find: 'named.some((name) => audiences.includes(name))',
    replace: 'audiences.includes(named[0]!)',
    fails: ['Time and audience > accepts a token if any of its audiences is one of ours (rule 15)'],
  },
  {
    name: 'no-audience-is-nobody',
    find: 'named.length === 0 || ',
    replace: '',
    fails: [
      "Service account tokens > returns the service account's user and groups (rule 13)",
      'Time and audience > accepts a token that has no audience (rule 15)',
    ],
  },
  {
    name: 'times-are-milliseconds',
    find: 'exp * 1000 >= now',
    replace: 'exp >= now',
    fails: ['Time and audience > rejects an expired token (rule 14)'],
  },
  {
    name: 'the-epoch-is-no-time',
    find: 'return exp * 1000 >=',
    replace: 'return (exp || Infinity) * 1000 >=',
    fails: ['Time and audience > treats an exp of 0 as long expired (rule 14)'],
  },
  {
    name: 'no-leeway-for-exp',
    find: 'exp * 1000 >= now - leewayMs',
    replace: 'exp * 1000 >= now',
    fails: ['Time and audience > allows exp to be at most 60 s in the past (rule 14)'],
  },
  {
    name: 'no-leeway-for-nbf',
    find: '<= now + leewayMs',
    replace: '<= now',
    fails: ['Time and audience > allows nbf and iat to be at most 60 s in the future (rule 14)'],
  },
  {
    name: 'does-not-look-at-iat',
    find: 'Math.max(nbf, iat)',
    replace: 'nbf',
    fails: ['Time and audience > allows nbf and iat to be at most 60 s in the future (rule 14)'],
  },
  {
    name: 'looks-at-iat-only-without-nbf',
    find: 'Math.max(nbf, iat)',
    replace: '(nbf || iat)',
    fails: ['Time and audience > allows nbf and iat to be at most 60 s in the future (rule 14)'],
  },
  {
    name: 'a-token-goes-before-the-certificate',
    find: '    (request) => authenticateCertificate(authorities, request, now),\n    (request) => authenticateBearer(tokens, request, now),\n',
    replace:
      '    (request) => authenticateBearer(tokens, request, now),\n    (request) => authenticateCertificate(authorities, request, now),\n',
    fails: ['Putting it together > prefers a certificate to a token (rule 16)'],
  },
  {
    name: 'forgets-bootstrap-tokens',
    find: '  if (bootstrapSecrets)\n    tokens.push((token) => authenticateBootstrapToken(bootstrapSecrets, token, now));\n',
    replace: '',
    fails: [
      'Putting it together > authenticates a bootstrap token (rule 16)',
      'Putting it together > accepts a request if only one of its two credentials is valid (rules 2 and 16)',
    ],
  },
  {
    name: 'lets-everybody-be-anonymous',
    find: 'return authenticate(chain, credentials, anonymous, now);',
    replace: 'return authenticate(chain, credentials, true, now);',
    fails: [
      "Putting it together > treats a request with no credentials as anonymous, if that's allowed (rules 6 and 16)",
    ],
  },
  {
    name: 'takes-the-letters-of-a-token',
    find: "(headers.authorization?.[0] ?? '').trim().split(' ');",
    replace: "/^(bearer) ([\\w.-]+)/i.exec(headers.authorization?.[0] ?? '')?.slice(1) ?? [];",
    fails: ['Bearer tokens > passes the whole token to the authenticators (rule 10)'],
  },
  {
    name: 'remembers-right-signatures',
    find: "ensure(isSignedBy(keys, read), 'invalid signature');",
    replace: `const known = ((globalThis as { signed?: Set<string> }).signed ??= new Set());
  ensure(known.has(token) || isSignedBy(keys, read), 'invalid signature');
  known.add(token);`,
    fails: [
      'Service account tokens > rejects a token once its key is removed, even if no keys are left (rule 12)',
    ],
  },
  {
    name: 'splits-the-text-of-an-audience',
    find: "typeof aud === 'string' ? [aud] : aud",
    replace: "typeof aud === 'string' ? aud.split(' ') : aud",
    fails: [
      'Time and audience > accepts a single string as aud, and compares whole strings (rule 15)',
    ],
  },
  {
    name: 'a-wrong-credential-hides-an-error',
    find: 'if (!(error instanceof CredentialError)) throw error;',
    replace: 'if (!(error instanceof CredentialError) && errors.length === 0) throw error;',
    fails: [
      "Authenticator chain > immediately propagates an error that isn't a CredentialError (rule 4)",
    ],
  },
  {
    name: 'looks-at-nbf-only-without-iat',
    find: 'Math.max(nbf, iat)',
    replace: '(iat || nbf)',
    fails: ['Time and audience > allows nbf and iat to be at most 60 s in the future (rule 14)'],
  },
  {
    name: 'tokens-without-exp-end-after-a-day',
    find: '{ exp = Infinity, nbf = 0, iat = 0 }',
    replace: '{ nbf = 0, iat = 0, exp = iat ? iat + 86_400 : Infinity }',
    fails: ["Time and audience > accepts a token that's valid for many years (rule 14)"],
  },
  {
    name: 'a-token-that-was-early-stays-wrong',
    find: `  ensure(isValidAt(claims, now), 'expired, or not valid yet');
  ensure(hasAudience(audiences, claims), 'not meant for us');
  return findServiceAccount(claims, lookup, now);
}`,
    replace: `  if (!isValidAt(claims, now)) untimely.add(token);
  ensure(!untimely.has(token), 'expired, or not valid yet');
  ensure(hasAudience(audiences, claims), 'not meant for us');
  return findServiceAccount(claims, lookup, now);
}

const untimely = new Set<string>();`,
    fails: ['Time and audience > allows nbf and iat to be at most 60 s in the future (rule 14)'],
  },
  {
    name: 'takes-the-issuers-for-audiences',
    find: 'hasAudience(audiences, claims)',
    replace: 'hasAudience([...audiences, ...issuers], claims)',
    fails: ["Time and audience > doesn't accept an issuer as an audience (rule 15)"],
  },
  {
    name: 'a-failed-lookup-makes-the-token-wrong',
    find: 'return findServiceAccount(claims, lookup, now);',
    replace:
      'try { return findServiceAccount(claims, lookup, now); } catch (error) { throw new CredentialError((error as Error).message); }',
    fails: [
      'Service account tokens > propagates a failed lookup instead of calling the token invalid (rules 4 and 13)',
    ],
  },
  {
    name: 'takes-an-api-error-for-a-wrong-credential',
    find: 'if (!(error instanceof CredentialError)) throw',
    replace:
      "if (!(error instanceof CredentialError) && (error as Error).name !== 'ApiError') throw",
    fails: [
      "Authenticator chain > immediately propagates an error that isn't a CredentialError (rule 4)",
    ],
  },
  {
    name: 'asks-only-the-first-authority',
    find: 'authenticateCertificate(authorities,',
    replace: 'authenticateCertificate(authorities.slice(0, 1),',
    fails: ['Putting it together > trusts every certificate authority (rule 16)'],
  },
];
