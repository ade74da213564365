import type { PodConnection } from './pod-connection.ts';

/** An HTTP request as plain data. */
export interface WebRequest {
  readonly method: string;
  /** Path and query, as on the request line. */
  readonly url: string;
  /** Keyed by lowercase name, like Node's `request.headersDistinct`. */
  readonly headers: Readonly<Record<string, readonly string[] | undefined>>;
  /** One character per byte. */
  readonly body: string;
  /** The client's certificate, in PEM format. */
  readonly clientCertificate?: string;
  /** When the daemon received it, by the cluster's clock. Only used for `/metrics`. */
  readonly receivedAt?: number;
}

/** An HTTP response. At most one of `stream` and `connect` is set. */
export interface WebResponse {
  readonly status: number;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string;
  /** The rest of the body, for a watch. */
  readonly stream?: ResponseStream;
  /** A connection to a Pod or container, which the owner of the client's socket has to set up. */
  readonly connect?: PodConnection;
}

/** The rest of a streaming response, read by polling. */
export interface ResponseStream {
  /** Returns the data since the last call, or '' if there is none. */
  read(): string;
  /** Returns true once the stream has ended. */
  ended(): boolean;
  /** Call this when the client disconnects. */
  stop(): void;
  /**
   * Ends the stream after an exercise's code has thrown, and returns the final data for the client.
   */
  fail(message: string): string;
}

/** Serializes a request body as ASCII-only JSON, so that each character is one byte. */
export function toAsciiJson(value: unknown): string {
  return JSON.stringify(value).replace(
    /[\u0080-\uffff]/g,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}
