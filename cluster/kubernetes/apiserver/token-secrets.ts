import { base64, type Client, type Clock, type Secret, type Stored } from 'course/kit';
import { findObject } from '#small-cluster';
import type { Caches } from '../manager/caches.ts';
import type { Access } from './access.ts';
import { signToken } from './auth/service-account-tokens.ts';

const tokenType = 'kubernetes.io/service-account-token';
const accountName = 'kubernetes.io/service-account.name';
const accountUid = 'kubernetes.io/service-account.uid';

/** Such a token has no end in a real cluster. */
const tokenSeconds = 100 * 365 * 24 * 3600;

/**
 * Writes tokens into the Secrets that people make for a ServiceAccount, and removes those whose account does not exist.
 * Upstream: kubernetes pkg/controller/serviceaccount/tokens_controller.go.
 */
export class TokenSecrets {
  readonly #caches: Caches;
  readonly #client: Client;
  readonly #clock: Clock;
  readonly #access: Access;

  constructor(caches: Caches, client: Client, clock: Clock, access: Access) {
    this.#caches = caches;
    this.#client = client;
    this.#clock = clock;
    this.#access = access;
    caches.of('secrets');
  }

  turn(): void {
    for (const secret of this.#caches.of('secrets').list())
      if (secret.type === tokenType && !secret.data?.token) this.#fill(secret);
  }

  #fill(secret: Stored<Secret>): void {
    const { tokenKey, serverAuthority = '' } = this.#access;
    if (!tokenKey) return;
    const { namespace = '', name, annotations = {} } = secret.metadata;
    // The cache may not know a new account yet.
    const account = findObject(
      this.#client,
      'serviceaccounts',
      namespace,
      annotations[accountName] ?? '',
    );
    if (!account) {
      this.#client.delete('secrets', namespace, name);
      return;
    }
    const bound = { name, uid: secret.metadata.uid };
    const wish = { account, now: this.#clock.now(), seconds: tokenSeconds, secret: bound };
    const texts = {
      'ca.crt': serverAuthority,
      namespace,
      token: signToken(wish, tokenKey),
    };
    const data = Object.entries(texts).map(([key, text]) => [key, base64(text)]);
    const told = { ...annotations, [accountUid]: account.metadata.uid };
    this.#client.update('secrets', {
      ...secret,
      metadata: { ...secret.metadata, annotations: told },
      data: { ...secret.data, ...Object.fromEntries(data) },
    });
  }
}
