import type { PrivateJwk } from 'course/kit';
import type { UsersByToken } from './users.ts';

/** How people and programs outside of the cluster show who they are. */
export interface Access {
  /** Tokens that never change, by their text: what the real one reads from `--token-auth-file`. */
  readonly tokens: UsersByToken;
  /** The certificates of those who vouch for client certificates, as PEM text. */
  readonly authorities: readonly string[];
  /** With this key the tokens of ServiceAccounts are signed; absent: there are none. */
  readonly tokenKey?: PrivateJwk;
  /** The certificate by which clients know this server, as PEM text; absent: the server speaks plain HTTP. */
  readonly serverAuthority?: string;
}

/** Nobody comes in from outside. */
export const noAccess: Access = { tokens: {}, authorities: [] };
