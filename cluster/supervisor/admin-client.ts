import { setTimeout as sleep } from 'node:timers/promises';
import type { WebRequest } from '../kubernetes/http/web-request.ts';
import type { CoreResponse } from '../kubernetes/live/exchange.ts';
import type { KeyAndCertificate } from '../servers/certificates/authority.ts';
import type { LivingCore } from './living-core.ts';
import type { NewRequest } from './request-queue.ts';

/** One line of a watch. */
export interface WatchLine<T> {
  readonly type: 'ADDED' | 'MODIFIED' | 'DELETED' | 'BOOKMARK' | 'ERROR';
  readonly object: T;
}

const retryMs = 1000;

/** The cluster's own program as a client of its apiserver. It comes in as the admin, through the same guards as everybody. */
export class AdminClient {
  readonly #core: LivingCore;
  readonly #certificate: string;

  constructor(core: LivingCore, { certificate }: KeyAndCertificate) {
    this.#core = core;
    this.#certificate = certificate;
  }

  /** Carries a client's request to the core, as the admin's. */
  ask(request: NewRequest): Promise<CoreResponse> {
    if (!('web' in request)) return this.#core.ask(request);
    return this.#core.ask({ web: { ...request.web, clientCertificate: this.#certificate } });
  }

  /** The answer's JSON. Rejects with the apiserver's message when it refuses. */
  async get<T>(url: string, accept = 'application/json'): Promise<T> {
    const answer = await this.#core.ask({ web: this.#request(url, accept) });
    if (!('web' in answer)) throw new Error('failed' in answer ? answer.failed : 'no response');
    const body = JSON.parse(answer.web.body) as T & { message?: string };
    if (answer.web.status >= 400) throw new Error(body.message);
    return body;
  }

  /** Writes an object. A refusal is an answer, too. */
  put(url: string, object: object): Promise<CoreResponse> {
    const { headers, ...request } = this.#request(url, 'application/json');
    const web = {
      ...request,
      method: 'PUT',
      headers: { ...headers, 'content-type': ['application/json'] },
      body: JSON.stringify(object),
    };
    return this.#core.ask({ web });
  }

  /** Every line of a watch, for ever: a watch that ends begins again. */
  async *watch<T>(url: string, isClosed: () => boolean): AsyncGenerator<WatchLine<T>> {
    while (!isClosed()) {
      const web = this.#request(`${url}?watch=true`, 'application/json');
      const { pieces } = await this.#core.askStream({ web });
      for await (const piece of pieces)
        for (const line of piece.split('\n')) if (line) yield JSON.parse(line) as WatchLine<T>;
      await sleep(retryMs);
    }
  }

  #request(url: string, accept: string): WebRequest {
    const clientCertificate = this.#certificate;
    return { method: 'GET', url, headers: { accept: [accept] }, body: '', clientCertificate };
  }
}
