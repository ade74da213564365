import type { PrivateJwk } from 'course/kit';
import type { UsersByToken } from './users.ts';

/** Configures how external clients authenticate. */
export interface Access {
  /** Maps static tokens to users, like the real apiserver's `--token-auth-file`. */
  readonly tokens: UsersByToken;
  /** The PEM-encoded CA certificates that are trusted to sign client certificates. */
  readonly authorities: readonly string[];
  /** The key that signs ServiceAccount tokens. If absent, none are issued. */
  readonly tokenKey?: PrivateJwk;
  /**
   * The PEM-encoded CA certificate that clients use to verify this server. If absent, the server
   * uses plain HTTP.
   */
  readonly serverAuthority?: string;
}

/** Allows no external clients. */
export const noAccess: Access = { tokens: {}, authorities: [] };
