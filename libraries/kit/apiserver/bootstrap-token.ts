import { fromBase64, utf8 } from '../crypto/base64.ts';
import type { Secret } from '../kubernetes.ts';
import type { User } from '../request.ts';
import { parseTime } from '../time.ts';

/** Returns the currently stored Secret with this name, or undefined if there is none. */
export type GetSecret = (namespace: string, name: string) => Secret | undefined;

export const tokenType = 'bootstrap.kubernetes.io/token';
export const tokenNamespace = 'kube-system';
const extraGroupPattern = /^system:bootstrappers:[a-z0-9:-]{0,255}[a-z0-9]$/;

/** Returns a decoded value from a Secret's data, or '' if it's missing. */
export function secretText(secret: Secret, key: string): string {
  return utf8(fromBase64(secret.data?.[key] ?? ''));
}

/**
 * Returns a bootstrap token's expiry in milliseconds since 1970: Infinity for never, or -Infinity if it's invalid.
 * Upstream: cluster-bootstrap util/secrets/secrets.go, HasExpired.
 */
export function expiryOf(secret: Secret): number {
  const text = secretText(secret, 'expiration');
  if (text === '') return Infinity;
  try {
    return parseTime(text);
  } catch {
    return -Infinity;
  }
}

/**
 * Returns the user of a bootstrap token (`abcdef.0123456789abcdef`), which lets a new machine join as a node. The first
 * half identifies a Secret, and the second must match its value. Returns undefined for an invalid token, and never throws
 * CredentialError.
 * Upstream: kubernetes plugin/pkg/auth/authenticator/token/bootstrap/bootstrap.go.
 */
export function authenticateBootstrapToken(
  getSecret: GetSecret,
  token: string,
  now: number,
): User | undefined {
  const [, id, tokenSecret] = /^([a-z0-9]{6})\.([a-z0-9]{16})$/.exec(token) ?? [];
  if (!id) return undefined;
  const secret = getSecret(tokenNamespace, `bootstrap-token-${id}`);
  if (!secret || secret.metadata?.deletionTimestamp) return undefined;
  if (!isUsable(secret, id, 'authentication', now)) return undefined;
  if (secretText(secret, 'token-secret') !== tokenSecret) return undefined;
  const text = secretText(secret, 'auth-extra-groups');
  const extraGroups = text === '' ? [] : text.split(',');
  if (!extraGroups.every((group) => extraGroupPattern.test(group))) return undefined;
  const groups = [...new Set(['system:bootstrappers', ...extraGroups])].sort();
  return { name: `system:bootstrap:${id}`, uid: '', groups, extra: {} };
}

/** Runs the checks shared by authentication and signing. */
export function isUsable(secret: Secret, id: string, usage: string, now: number): boolean {
  return (
    secret.type === tokenType &&
    secretText(secret, 'token-id') === id &&
    secretText(secret, `usage-bootstrap-${usage}`) === 'true' &&
    expiryOf(secret) > now
  );
}
