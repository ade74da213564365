import { base64, type Client, type Clock, type Secret, type Stored } from 'course/kit';
import { findObject } from '#kubernetes-logic';
import type { Caches } from '../manager/caches.ts';
import type { Access } from './access.ts';
import { signToken } from './auth/service-account-tokens.ts';

const tokenSecretType = 'kubernetes.io/service-account-token';
const accountNameAnnotation = 'kubernetes.io/service-account.name';
const accountUidAnnotation = 'kubernetes.io/service-account.uid';

/** Effectively forever: these tokens never expire in a real cluster. */
const tokenLifetimeSeconds = 100 * 365 * 24 * 3600;

/**
 * Populates the token Secrets that users create for a ServiceAccount. Deletes such a Secret if its
 * ServiceAccount doesn't exist.
 * Upstream: kubernetes pkg/controller/serviceaccount/tokens_controller.go.
 */
export class TokensController {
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
    for (const secret of this.#caches.of('secrets').list()) {
      if (secret.type === tokenSecretType && !secret.data?.token) this.#populate(secret);
    }
  }

  #populate(secret: Stored<Secret>): void {
    const { tokenKey, serverAuthority = '' } = this.#access;
    if (!tokenKey) return;
    const { namespace = '', name, annotations = {} } = secret.metadata;
    // Bypass the cache, which may not have seen a new ServiceAccount yet.
    const account = findObject(
      this.#client,
      'serviceaccounts',
      namespace,
      annotations[accountNameAnnotation] ?? '',
    );
    if (!account) {
      this.#client.delete('secrets', namespace, name);
      return;
    }
    const secretRef = { name, uid: secret.metadata.uid };
    const tokenOptions = {
      account,
      now: this.#clock.now(),
      seconds: tokenLifetimeSeconds,
      secret: secretRef,
    };
    const plainData = {
      'ca.crt': serverAuthority,
      namespace,
      token: signToken(tokenOptions, tokenKey),
    };
    const data = Object.entries(plainData).map(([key, text]) => [key, base64(text)]);
    const newAnnotations = { ...annotations, [accountUidAnnotation]: account.metadata.uid };
    this.#client.update('secrets', {
      ...secret,
      metadata: { ...secret.metadata, annotations: newAnnotations },
      data: { ...secret.data, ...Object.fromEntries(data) },
    });
  }
}
