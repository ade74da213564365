import { once } from 'node:events';
import type { IncomingMessage } from 'node:http';
import { Agent, type RequestOptions, request } from 'node:https';
import { text } from 'node:stream/consumers';
import type { ConnectionOptions } from 'node:tls';
import { createCertificates } from '../../certificates/certificates.ts';

/** Shared by all servers in a test file. */
export const certificates = createCertificates(Date.now());

type TestRequestOptions = RequestOptions & ConnectionOptions & { readonly body?: string | Buffer };

/** Sends an HTTPS request, and resolves as soon as the response headers arrive. */
export async function sendRequest(
  port: number,
  path: string,
  { body, ...options }: TestRequestOptions = {},
): Promise<IncomingMessage> {
  const sent = request({ port, path, host: '127.0.0.1', ca: certificates.authority, ...options });
  sent.end(body);
  const [response] = await once(sent, 'response');
  return response;
}

/** Sends an HTTPS request and reads the whole response. */
export async function sendAndRead(...args: Parameters<typeof sendRequest>) {
  const response = await sendRequest(...args);
  return { status: response.statusCode, headers: response.headers, body: await text(response) };
}

/** Creates an agent that reuses connections. */
export const createKeepAliveAgent = () =>
  new Agent({ keepAlive: true, ca: certificates.authority });
