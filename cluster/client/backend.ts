import type { IncomingHttpHeaders } from 'node:http';
import type { WebRequest } from '../kubernetes/http/web-request.ts';

export interface SendOptions {
  readonly body?: object | string | undefined;
  /** Defaults to JSON, or to a JSON merge patch for PATCH. */
  readonly contentType?: string;
  readonly accept?: string;
  /**
   * The bearer token to send, or null for an anonymous request. By default, the request is sent as
   * the admin.
   */
  readonly token?: string | null;
  /** The user that the admin impersonates. */
  readonly as?: string;
}

export interface HttpResponse {
  readonly status: number;
  readonly headers: IncomingHttpHeaders;
  readonly text: string;
}

/** The transport and clock of a real or simulated cluster. */
export interface Backend {
  /** The cluster's time, in milliseconds since the Unix epoch. */
  readonly now: number;
  /** Rejects if no complete response arrives. */
  send(method: string, url: string, options: SendOptions): Promise<HttpResponse>;
  /** Waits briefly between polls. `attempt` is the number of earlier pauses, for backoff. */
  pause(attempt: number): Promise<void>;
}

/** Builds a request in its wire format. */
export function toWebRequest(method: string, url: string, options: SendOptions): WebRequest {
  const { body, accept = 'application/json', token, as } = options;
  const defaultContentType =
    method === 'PATCH' ? 'application/merge-patch+json' : 'application/json';
  const text = typeof body === 'object' ? JSON.stringify(body) : (body ?? '');
  const bytes = Buffer.from(text).toString('latin1');
  const headers = {
    accept: [accept],
    ...(body !== undefined && {
      'content-type': [options.contentType ?? defaultContentType],
      // Node omits this header for DELETE requests.
      'content-length': [String(bytes.length)],
    }),
    ...(token && { authorization: [`Bearer ${token}`] }),
    ...(as !== undefined && { 'impersonate-user': [as] }),
  };
  return { method, url, headers, body: bytes };
}
