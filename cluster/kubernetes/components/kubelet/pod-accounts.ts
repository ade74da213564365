import type {
  Clock,
  Pod,
  PrivateJwk,
  ServiceAccount,
  ServiceAccountTokenProjection,
  Stored,
} from 'course/kit';
import { type ApiAccess, MissingSource } from '#small-cluster';
import type { Access } from '../../apiserver/access.ts';
import { signToken } from '../../apiserver/auth/service-account-tokens.ts';
import type { Caches } from '../../manager/caches.ts';

/** As long as those of the real apiserver hold for programs that read their file only once. */
const usualSeconds = 365 * 24 * 3600;
/** Who asks for so many seconds gets the usual ones. Upstream: kubernetes pkg/serviceaccount/claims.go, WarnOnlyBoundTokenExpirationSeconds. */
const extendedSeconds = 3607;

/** More than a node has Pods. */
const mostTokens = 200;

/** Undefined where the apiserver takes no tokens. */
export function findAccounts(
  { tokenKey, serverAuthority }: Access,
  caches: Caches,
  clock: Clock,
): PodAccounts | undefined {
  if (!tokenKey || !serverAuthority) return undefined;
  return new PodAccounts({ tokenKey, ca: serverAuthority, caches, clock });
}

interface Surroundings {
  readonly tokenKey: PrivateJwk;
  readonly ca: string;
  readonly caches: Caches;
  readonly clock: Clock;
}

interface KeptToken {
  readonly token: string;
  /** Then it gets old. */
  readonly until: number;
}

/** With which tokens Pods speak to the apiserver. A real kubelet asks the apiserver for them, and here it signs them. */
export class PodAccounts {
  readonly #given: Surroundings;
  /** By the Pod and its wish. Each signature would be another one, and the file would seem to change. */
  readonly #tokens = new Map<string, KeptToken>();

  constructor(given: Surroundings) {
    this.#given = given;
    for (const resource of ['serviceaccounts', 'nodes'] as const) given.caches.of(resource);
  }

  /** Throws MissingSource. */
  find(pod: Pod, wish: Partial<ServiceAccountTokenProjection> = {}): ApiAccess {
    const { namespace = 'default', uid = '' } = pod.metadata ?? {};
    const { serviceAccountName: name = 'default' } = pod.spec ?? {};
    const account = this.#given.caches.of('serviceaccounts').get(namespace, name);
    if (!account) throw new MissingSource(`serviceaccount "${name}" not found`);
    const { audience, expirationSeconds = extendedSeconds } = wish;
    const seconds = expirationSeconds === extendedSeconds ? usualSeconds : expirationSeconds;
    const id = [uid, audience, seconds].join();
    const known = this.#tokens.get(id);
    const isFresh = known && this.#given.clock.now() < known.until;
    const kept = isFresh ? known : this.#sign(pod, account, seconds, audience);
    this.#remember(id, kept);
    const { automountServiceAccountToken: automount = true } = account;
    return { token: kept.token, ca: this.#given.ca, automount };
  }

  /** A token is exchanged when four fifths of its time are over. Upstream: kubernetes pkg/kubelet/token/token_manager.go. */
  #sign(
    { metadata, spec }: Pod,
    account: Stored<ServiceAccount>,
    seconds: number,
    audience: string | undefined,
  ): KeptToken {
    const { clock, tokenKey, caches } = this.#given;
    const now = clock.now();
    const pod = { name: metadata?.name ?? '', uid: metadata?.uid ?? '' };
    const node = caches.of('nodes').get('', spec?.nodeName ?? '')?.metadata;
    const wish = {
      account,
      pod,
      now,
      seconds,
      id: `${pod.uid}-${now.toString(36)}`,
      ...(node && { node: { name: node.name, uid: node.uid } }),
      ...(audience && { audiences: [audience] }),
    };
    return { token: signToken(wish, tokenKey), until: now + seconds * 800 };
  }

  #remember(id: string, token: KeptToken): void {
    this.#tokens.delete(id);
    this.#tokens.set(id, token);
    if (this.#tokens.size <= mostTokens) return;
    const [oldest = ''] = this.#tokens.keys();
    this.#tokens.delete(oldest);
  }
}
