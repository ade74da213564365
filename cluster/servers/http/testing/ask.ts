import { once } from 'node:events';
import type { IncomingMessage } from 'node:http';
import { Agent, type RequestOptions, request } from 'node:https';
import { text } from 'node:stream/consumers';
import type { ConnectionOptions } from 'node:tls';
import { createCertificates } from '../../certificates/certificates.ts';

/** Those of all doors in a test file. */
export const certificates = createCertificates(Date.now());

type Question = RequestOptions & ConnectionOptions & { readonly body?: string | Buffer };

/** Asks a door, and gives the answer as soon as its head is here. */
export async function ask(
  port: number,
  path: string,
  { body, ...options }: Question = {},
): Promise<IncomingMessage> {
  const sent = request({ port, path, host: '127.0.0.1', ca: certificates.authority, ...options });
  sent.end(body);
  const [answer] = await once(sent, 'response');
  return answer;
}

/** Asks a door, and reads the whole answer. */
export async function askFully(...question: Parameters<typeof ask>) {
  const answer = await ask(...question);
  return { status: answer.statusCode, headers: answer.headers, body: await text(answer) };
}

/** Connections that are kept for the next request. */
export const keepAlive = () => new Agent({ keepAlive: true, ca: certificates.authority });
