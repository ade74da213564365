import type { User } from './request.ts';

/** The parts of a request that identify its sender. */
export interface Credentials {
  /** The HTTP headers' values, keyed by lowercase name, as in Node.js's `request.headersDistinct`. */
  readonly headers: Readonly<Record<string, readonly string[] | undefined>>;
  /**
   * The PEM certificate that the client presented for this connection, if any. TLS proves only that the client holds the
   * certificate's key. Anyone can create a certificate.
   */
  readonly clientCertificate?: string;
}

/**
 * Identifies the user behind a request or a token. `now` is in milliseconds since 1970.
 * Returns undefined if it recognizes no credential, so that another authenticator can try. Throws CredentialError if it
 * recognizes one that is invalid. Any other error means that the check itself failed.
 * Upstream: apiserver pkg/authentication/authenticator/interfaces.go.
 */
export type Authenticator<Credential = Credentials> = (
  credential: Credential,
  now: number,
) => User | undefined;

/** A credential is forged, expired, revoked or meant for someone else. The message is for logs, never for the client. */
export class CredentialError extends Error {
  override readonly name = 'CredentialError';
}
