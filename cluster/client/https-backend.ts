import { once } from 'node:events';
import type { IncomingMessage, OutgoingHttpHeaders } from 'node:http';
import { Agent, request } from 'node:https';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Certificates } from '../servers/certificates/certificates.ts';
import { type Backend, type HttpAnswer, type SendOptions, writeRequest } from './backend.ts';

const [shortestMs, longestMs] = [50, 500];

/** A cluster that runs on this computer, reached over HTTPS as by any other client. */
export class HttpsBackend implements Backend {
  readonly #port: number;
  readonly #admin: Agent;
  readonly #others: Agent;

  constructor(port: number, { authority, admin }: Certificates) {
    this.#port = port;
    const common = { keepAlive: true, ca: authority };
    this.#admin = new Agent({ ...common, cert: admin.certificate, key: admin.key });
    this.#others = new Agent(common);
  }

  get now(): number {
    return Date.now();
  }

  pause(before: number): Promise<void> {
    return sleep(Math.min(shortestMs * 2 ** before, longestMs));
  }

  async send(method: string, path: string, options: SendOptions): Promise<HttpAnswer> {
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
    const { headers, body } = writeRequest(method, path, options);
    const sent = request({
      host: '127.0.0.1',
      port: this.#port,
      agent: options.token === undefined ? this.#admin : this.#others,
      method,
      path,
      headers: headers as OutgoingHttpHeaders,
    });
    sent.end(Buffer.from(body, 'latin1'));
    const [answer] = await once(sent, 'response');
    return answer;
  }
}
