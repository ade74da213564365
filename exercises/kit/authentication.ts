import type { User } from './request.ts';

/** The parts of a request that identify its sender. */
export interface Credentials {
  /** The HTTP headers' values, keyed by lowercase name, as in Node.js's `request.headersDistinct`. */
  readonly headers: Readonly<Record<string, readonly string[] | undefined>>;
  /**
   * The PEM certificate that the client presented for this connection, if any. TLS proves only that
   * the client holds the certificate's key. Anyone can create a certificate.
   */
  readonly clientCertificate?: string;
}

/**
 * Identifies the user behind a credential, which is either a whole request or just a token. `now`
 * is in milliseconds since 1970.
 *
 * Returns undefined if it finds no credential that it recognizes, so that another authenticator can
 * try. Throws CredentialError if it recognizes the credential but finds it invalid. Any other error
 * means that it couldn't complete the check.
 * Upstream: apiserver pkg/authentication/authenticator/interfaces.go.
 */
export type Authenticator<Credential = Credentials> = (
  credential: Credential,
  now: number,
) => User | undefined;

/**
 * Thrown when a credential is forged, expired, revoked or intended for someone else. The message is
 * for logs and is never sent to the client.
 */
export class CredentialError extends Error {
  override readonly name = 'CredentialError';
}
