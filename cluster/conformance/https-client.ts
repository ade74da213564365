import { once } from 'node:events';
import type { IncomingHttpHeaders, IncomingMessage } from 'node:http';
import { Agent, request } from 'node:https';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import type { Certificates } from '../servers/certificates/certificates.ts';

/** How a request is sent. */
export interface SendOptions {
  readonly body?: object | string;
  /** By default that of JSON, and for PATCH that of a merge patch. */
  readonly contentType?: string;
  readonly accept?: string;
  /** Whose token the sender shows; null for nobody's. By default the sender is the admin. */
  readonly token?: string | null;
  /** As whom the admin acts. */
  readonly as?: string;
}

/** What has come back. */
export interface HttpsAnswer {
  readonly status: number;
  readonly headers: IncomingHttpHeaders;
  readonly text: string;
}

/** A client of a cluster's apiserver, over HTTPS as any other. */
export class HttpsClient {
  readonly #port: number;
  readonly #admin: Agent;
  readonly #others: Agent;

  constructor(port: number, { authority, admin }: Certificates) {
    this.#port = port;
    const common = { keepAlive: true, ca: authority };
    this.#admin = new Agent({ ...common, cert: admin.certificate, key: admin.key });
    this.#others = new Agent(common);
  }

  /** Rejects when the connection breaks before the answer is whole. */
  async send(method: string, path: string, options: SendOptions = {}): Promise<HttpsAnswer> {
    const answer = await this.#open(method, path, options);
    return { status: answer.statusCode!, headers: answer.headers, text: await text(answer) };
  }

  /** Takes each line of an answer that goes on. Gives the way to end it. */
  async follow(path: string, take: (line: string) => void): Promise<() => void> {
    const answer = await this.#open('GET', path, {});
    if (answer.statusCode !== 200) throw new Error(`${answer.statusCode} ${await text(answer)}`);
    createInterface(answer.on('error', () => {})).on('line', take);
    return () => answer.destroy();
  }

  close(): void {
    this.#admin.destroy();
    this.#others.destroy();
  }

  async #open(method: string, path: string, options: SendOptions): Promise<IncomingMessage> {
    const { body, accept = 'application/json', token, as } = options;
    const usual = method === 'PATCH' ? 'application/merge-patch+json' : 'application/json';
    const content = typeof body === 'object' ? JSON.stringify(body) : body;
    const sent = request({
      host: '127.0.0.1',
      port: this.#port,
      agent: token === undefined ? this.#admin : this.#others,
      method,
      path,
      headers: {
        accept,
        ...(content !== undefined && {
          'content-type': options.contentType ?? usual,
          // Node leaves it out when something is deleted.
          'content-length': Buffer.byteLength(content),
        }),
        ...(token && { authorization: `Bearer ${token}` }),
        ...(as !== undefined && { 'impersonate-user': as }),
      },
    });
    sent.end(content);
    const [answer] = await once(sent, 'response');
    return answer;
  }
}
