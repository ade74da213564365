import {
  type ApiError,
  base64,
  formatTime,
  type KubernetesObject,
  type Secret,
  type Stored,
  type User,
} from 'course/kit';
import { type Assertion, expect } from 'vitest';
import type {
  Claims,
  GetSecret,
  Lookup,
  ServiceAccountTokens,
} from '#exercise/apiserver/authentication';
import { publicKeys } from './tokens.ts';

/** The default current time in the tests. */
export const now = Date.parse('2025-06-15T12:00:00Z');
/** `now` in seconds, the unit of JWT timestamps. */
export const nowSeconds = now / 1000;

/** Builds a user with no UID or extra fields. */
export function user(name: string, ...groups: string[]): User {
  return { name, uid: '', groups, extra: {} };
}

/**
 * Returns a call's result, or a description such as `throws ApiError 401 Unauthorized`. Errors
 * other than CredentialError and ApiError are rethrown.
 */
export function outcomeOf(call: () => unknown): unknown {
  try {
    return call();
  } catch (error) {
    return describeError(error as Error);
  }
}

/** Like `outcomeOf`, but for one result of a batch. */
export function batchOutcomeOf(outcome: { value: unknown } | { error: Error }): unknown {
  return 'error' in outcome ? describeError(outcome.error) : outcome.value;
}

/** Returns an `expect` for a result of `outcomeOf`. */
export function expectOutcome(outcome: unknown, note = ''): Assertion<void, unknown> {
  return expect(outcome, `${note} Compared: what the call returns or throws`);
}

function describeError(error: Error): string {
  const suffix = error.message === '' ? ', with no message' : '';
  if (error.name === 'CredentialError') return `throws CredentialError${suffix}`;
  if (error.name !== 'ApiError') throw error;
  const { code, reason } = error as ApiError;
  return `throws ApiError ${code} ${reason}${suffix}`;
}

/**
 * Existing objects by `resource/namespace/name`, each with its UID and an optional deletion time.
 */
export type ExistingObjects = Record<string, { uid: string; deleted?: number }>;

/** Creates a Lookup over these objects that records the keys it's called with. */
export function createLookup(existing: ExistingObjects): { lookup: Lookup; lookups: string[] } {
  const lookups: string[] = [];
  const lookup: Lookup = (resource, namespace, name) => {
    const key = `${resource}/${namespace}/${name}`;
    lookups.push(key);
    return Object.hasOwn(existing, key) ? toObject(existing[key]!) : undefined;
  };
  return { lookup, lookups };
}

function toObject({ uid, deleted }: ExistingObjects[string]): KubernetesObject {
  return {
    metadata: { uid, ...(deleted !== undefined && { deletionTimestamp: formatTime(deleted) }) },
  };
}

/** The default objects: a service account, a Pod and a Secret in the namespace `shop`. */
export const shopObjects: ExistingObjects = {
  'serviceaccounts/shop/web': { uid: 'u1' },
  'pods/shop/p': { uid: 'u2' },
  'secrets/shop/s': { uid: 'u3' },
};

/** Builds the default configuration for service account tokens, with optional overrides. */
export function createTokenConfig(
  existing: ExistingObjects = shopObjects,
  overrides: Partial<ServiceAccountTokens> = {},
): ServiceAccountTokens {
  const { lookup } = createLookup(existing);
  const keys = [publicKeys.new];
  return { issuers: ['https://api'], audiences: ['api'], keys, lookup, ...overrides };
}

const account = { namespace: 'shop', serviceaccount: { name: 'web', uid: 'u1' } };

/**
 * Builds the claims of a token for `shop/web`. `bound` names the Pod or Secret that the token is
 * bound to.
 */
export function claims(overrides: Claims = {}, bound: Claims['kubernetes.io'] = {}): Claims {
  return { iss: 'https://api', 'kubernetes.io': { ...account, ...bound }, ...overrides };
}

/** The user that the service account `shop/web` authenticates as. */
export const webUser: User = {
  name: 'system:serviceaccount:shop:web',
  uid: 'u1',
  groups: ['system:serviceaccounts', 'system:serviceaccounts:shop'],
  extra: {},
};

export const tokenType = 'bootstrap.kubernetes.io/token';
/** The two halves of the default bootstrap token. */
export const [tokenId, tokenSecret] = ['abcdef', '0123456789abcdef'];
export const bootstrapToken = `${tokenId}.${tokenSecret}`;

/** The data of a bootstrap token's Secret, in plain text. An undefined value omits the key. */
export type SecretData = Record<string, string | undefined>;

const validData = {
  'token-id': tokenId,
  'token-secret': tokenSecret,
  'usage-bootstrap-authentication': 'true',
  'usage-bootstrap-signing': 'true',
};

/** Builds a valid Secret for a bootstrap token, with optional overrides. */
export function createTokenSecret(
  data: SecretData = {},
  { metadata, ...overrides }: Secret = {},
): Stored<Secret> {
  const id = data['token-id'] ?? tokenId;
  const entries = Object.entries({ ...validData, ...data }).filter(
    ([, text]) => text !== undefined,
  );
  const identity = { name: `bootstrap-token-${id}`, namespace: 'kube-system', uid: `uid-${id}` };
  const stored = { resourceVersion: '1', creationTimestamp: formatTime(now - 3_600_000) };
  return {
    type: tokenType,
    data: Object.fromEntries(entries.map(([key, text]) => [key, base64(text!)])),
    ...overrides,
    metadata: { ...identity, ...stored, ...metadata },
  };
}

/** Creates a GetSecret over these Secrets that records the keys it's called with. */
export function createSecretGetter(...secrets: Stored<Secret>[]): {
  get: GetSecret;
  lookups: string[];
} {
  const lookups: string[] = [];
  const get: GetSecret = (namespace, name) => {
    lookups.push(`${namespace}/${name}`);
    return secrets.find((each) => isNamed(each, namespace, name));
  };
  return { get, lookups };
}

function isNamed({ metadata }: Stored, namespace: string, name: string): boolean {
  return metadata.namespace === namespace && metadata.name === name;
}
