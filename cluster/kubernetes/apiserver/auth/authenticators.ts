import {
  type Authenticator,
  type Client,
  CredentialError,
  type PrivateJwk,
  type PublicJwk,
  readToken,
  type User,
} from 'course/kit';
import { findObject } from '#small-cluster';
import type { ClusterParts } from '../../parts.ts';
import type { Access } from '../access.ts';
import { tokenIssuer } from './service-account-tokens.ts';

type Authentication = ClusterParts['apiserver/authentication'];

/**
 * Whose tokens are taken, each kind judged by the part. `client` looks things up, without guards; `audiences` says for whom the
 * token of a ServiceAccount must be meant. Upstream: kubernetes pkg/kubeapiserver/authenticator/config.go.
 */
export function listTokenAuthenticators(
  part: Authentication,
  { tokens, tokenKey }: Access,
  client: Client,
  audiences: readonly string[] = [tokenIssuer],
): Authenticator<string>[] {
  const keys = tokenKey ? [publicPartOf(tokenKey)] : [];
  const accounts: Parameters<Authentication['authenticateServiceAccount']>[0] = {
    issuers: [tokenIssuer],
    audiences,
    keys,
    lookup: (...place) => findObject(client, ...place),
  };
  return [
    (token) => findPerson(tokens, token),
    (token, now) => {
      const user = part.authenticateServiceAccount(accounts, token, now);
      if (user) requireNode(token, client);
      return user;
    },
    (token, now) =>
      part.authenticateBootstrapToken(
        (...place) => findObject(client, 'secrets', ...place),
        token,
        now,
      ),
  ];
}

/** A token that names a node and no Pod ends with the node. Upstream: kubernetes pkg/serviceaccount/claims.go, Validate. */
function requireNode(token: string, client: Client): void {
  const { node, pod } = readToken(token)?.claims['kubernetes.io'] ?? {};
  if (!node || pod || findObject(client, 'nodes', '', node.name)?.metadata.uid === node.uid) return;
  throw new CredentialError(`the token's node ${node.name} no longer exists`);
}

function publicPartOf({ d: _, ...key }: PrivateJwk): PublicJwk {
  return key;
}

function findPerson(tokens: Access['tokens'], token: string): User | undefined {
  const known = Object.hasOwn(tokens, token) ? tokens[token] : undefined;
  return known && { uid: '', extra: {}, ...known };
}
