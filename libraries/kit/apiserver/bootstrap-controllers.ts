import { ApiError } from '../api-error.ts';
import type { Client } from '../client.ts';
import { base64url } from '../crypto/base64.ts';
import { hmacSha256 } from '../crypto/digest.ts';
import { deepEqual } from '../equality.ts';
import { expiryOf, isUsable, secretText, tokenNamespace, tokenType } from './bootstrap-token.ts';

/**
 * Signs `content` with a bootstrap token's secret. Returns a JSON Web Signature without its middle part, the content.
 * See RFC 7515, appendix F; cluster-bootstrap token/jws/jws.go.
 */
export function signDetached(content: string, tokenId: string, tokenSecret: string): string {
  const header = base64url(JSON.stringify({ alg: 'HS256', kid: tokenId }));
  const signature = hmacSha256(tokenSecret, `${header}.${base64url(content)}`);
  return `${header}..${base64url(signature)}`;
}

const signaturePrefix = 'jws-kubeconfig-';

/**
 * Runs the bootstrap-signer controller once, updating the signatures in the `kube-public/cluster-info` ConfigMap.
 * Upstream: kubernetes pkg/controller/bootstrap/bootstrapsigner.go and util.go.
 */
export function signClusterInfo(client: Client, now: number): void {
  ignoreLostRace(() => {
    const info = client.get('configmaps', 'kube-public', 'cluster-info');
    const { kubeconfig } = info.data ?? {};
    if (kubeconfig === undefined) return;
    const others = Object.entries(info.data!).filter(([key]) => !key.startsWith(signaturePrefix));
    const data = Object.fromEntries([...others, ...createSignatures(client, kubeconfig, now)]);
    if (!deepEqual(data, info.data)) client.update('configmaps', { ...info, data });
  });
}

function createSignatures(
  client: Client,
  content: string,
  now: number,
): [key: string, text: string][] {
  return client.list('secrets', tokenNamespace).items.flatMap((secret) => {
    const id = /^bootstrap-token-([a-z0-9]{6})$/.exec(secret.metadata.name)?.[1];
    const tokenSecret = secretText(secret, 'token-secret');
    if (!id || !tokenSecret || !isUsable(secret, id, 'signing', now)) return [];
    return [[signaturePrefix + id, signDetached(content, id, tokenSecret)]];
  });
}

/**
 * Runs the token-cleaner controller once, deleting expired bootstrap tokens. Returns the number of milliseconds until the
 * next token expires, or undefined if none will.
 * Upstream: kubernetes pkg/controller/bootstrap/tokencleaner.go.
 */
export function cleanTokens(client: Client, now: number): number | undefined {
  let nextExpiryMs = Infinity;
  for (const secret of client.list('secrets', tokenNamespace).items) {
    if (secret.type !== tokenType) continue;
    const remainingMs = expiryOf(secret) - now;
    const { name, uid } = secret.metadata;
    // The uid ensures that we delete the same Secret that we checked.
    const preconditions = { uid };
    if (remainingMs > 0) nextExpiryMs = Math.min(nextExpiryMs, remainingMs);
    else ignoreLostRace(() => client.delete('secrets', tokenNamespace, name, { preconditions }));
  }
  return nextExpiryMs === Infinity ? undefined : nextExpiryMs;
}

/** Ignores a lost race with another writer. The next run will see that writer's change. */
function ignoreLostRace(write: () => void): void {
  try {
    write();
  } catch (error) {
    const lostRace = error instanceof ApiError && ['NotFound', 'Conflict'].includes(error.reason);
    if (!lostRace) throw error;
  }
}
