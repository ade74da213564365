import { once } from 'node:events';
import type { IncomingMessage, OutgoingHttpHeaders } from 'node:http';
import { Agent, request } from 'node:https';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Certificates } from '../servers/certificates/certificates.ts';
import { type Backend, type HttpResponse, type SendOptions, toWebRequest } from './backend.ts';

const minPauseMs = 50;
const maxPauseMs = 500;

/** Connects to a live cluster on this machine over HTTPS, like any other client. */
export class HttpsBackend implements Backend {
  readonly #port: number;
  readonly #adminAgent: Agent;
  readonly #tokenAgent: Agent;

  constructor(port: number, { authority, admin }: Certificates) {
    this.#port = port;
    const common = { keepAlive: true, ca: authority };
    this.#adminAgent = new Agent({ ...common, cert: admin.certificate, key: admin.key });
    this.#tokenAgent = new Agent(common);
  }

  get now(): number {
    return Date.now();
  }

  pause(attempt: number): Promise<void> {
    return sleep(Math.min(minPauseMs * 2 ** attempt, maxPauseMs));
  }

  async send(method: string, path: string, options: SendOptions): Promise<HttpResponse> {
    const response = await this.#open(method, path, options);
    return { status: response.statusCode!, headers: response.headers, text: await text(response) };
  }

  /**
   * Calls `onLine` for each line of a streaming response. Returns a function that closes the
   * stream.
   */
  async streamLines(path: string, onLine: (line: string) => void): Promise<() => void> {
    const response = await this.#open('GET', path, {});
    if (response.statusCode !== 200)
      throw new Error(`${response.statusCode} ${await text(response)}`);
    createInterface(response.on('error', () => {})).on('line', onLine);
    return () => response.destroy();
  }

  close(): void {
    this.#adminAgent.destroy();
    this.#tokenAgent.destroy();
  }

  async #open(method: string, path: string, options: SendOptions): Promise<IncomingMessage> {
    const { headers, body } = toWebRequest(method, path, options);
    const outgoing = request({
      host: '127.0.0.1',
      port: this.#port,
      agent: options.token === undefined ? this.#adminAgent : this.#tokenAgent,
      method,
      path,
      headers: headers as OutgoingHttpHeaders,
    });
    outgoing.end(Buffer.from(body, 'latin1'));
    const [response] = await once(outgoing, 'response');
    return response;
  }
}
