import type { IncomingHttpHeaders } from 'node:http';
import type { WebRequest } from '../kubernetes/http/web-request.ts';

/** How a request is sent. */
export interface SendOptions {
  readonly body?: object | string | undefined;
  /** By default that of JSON, and for PATCH that of a merge patch. */
  readonly contentType?: string;
  readonly accept?: string;
  /** Whose token the sender shows; null for nobody's. By default the sender is the admin. */
  readonly token?: string | null;
  /** As whom the admin acts. */
  readonly as?: string;
}

/** What has come back. */
export interface HttpAnswer {
  readonly status: number;
  readonly headers: IncomingHttpHeaders;
  readonly text: string;
}

/** How a client reaches a cluster, real or simulated, and how time passes there. */
export interface Backend {
  /** Milliseconds since 1970. */
  readonly now: number;
  /** Rejects when no whole answer comes. */
  send(method: string, url: string, options: SendOptions): Promise<HttpAnswer>;
  /** Lets a moment pass for somebody who has paused so many times before. */
  pause(before: number): Promise<void>;
}

/** A request as it goes over the wire. */
export function writeRequest(method: string, url: string, options: SendOptions): WebRequest {
  const { body, accept = 'application/json', token, as } = options;
  const usual = method === 'PATCH' ? 'application/merge-patch+json' : 'application/json';
  const text = typeof body === 'object' ? JSON.stringify(body) : (body ?? '');
  const bytes = Buffer.from(text).toString('latin1');
  const headers = {
    accept: [accept],
    ...(body !== undefined && {
      'content-type': [options.contentType ?? usual],
      // Node leaves it out when something is deleted.
      'content-length': [String(bytes.length)],
    }),
    ...(token && { authorization: [`Bearer ${token}`] }),
    ...(as !== undefined && { 'impersonate-user': [as] }),
  };
  return { method, url, headers, body: bytes };
}
