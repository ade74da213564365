import { setTimeout as sleep } from 'node:timers/promises';
import type { WebRequest } from '../kubernetes/http/web-request.ts';
import type { CoreResponse } from '../kubernetes/live/exchange.ts';
import type { KeyAndCertificate } from '../servers/certificates/authority.ts';
import type { CoreSupervisor } from './core-supervisor.ts';
import type { NewRequest } from './request-queue.ts';

/** One event of a watch. */
export interface WatchLine<T> {
  readonly type: 'ADDED' | 'MODIFIED' | 'DELETED' | 'BOOKMARK' | 'ERROR';
  readonly object: T;
}

const retryMs = 1000;

/**
 * The daemon's client for its own apiserver. It acts as the admin, and goes through authentication
 * and authorization like any other client.
 */
export class AdminClient {
  readonly #core: CoreSupervisor;
  readonly #certificate: string;

  constructor(core: CoreSupervisor, { certificate }: KeyAndCertificate) {
    this.#core = core;
    this.#certificate = certificate;
  }

  /** Forwards a client's request to the core with the admin's credentials. */
  send(request: NewRequest): Promise<CoreResponse> {
    if (!('web' in request)) return this.#core.send(request);
    return this.#core.send({ web: { ...request.web, clientCertificate: this.#certificate } });
  }

  /** Returns the response's JSON. Rejects with the apiserver's message on an error status. */
  async get<T>(url: string, accept = 'application/json'): Promise<T> {
    const response = await this.#core.send({ web: this.#request(url, accept) });
    if (!('web' in response))
      throw new Error('failed' in response ? response.failed : 'no response');
    const body = JSON.parse(response.web.body) as T & { message?: string };
    if (response.web.status >= 400) throw new Error(body.message);
    return body;
  }

  /** Updates an object. Resolves with the response even if it's an error. */
  put(url: string, object: object): Promise<CoreResponse> {
    const { headers, ...request } = this.#request(url, 'application/json');
    const web = {
      ...request,
      method: 'PUT',
      headers: { ...headers, 'content-type': ['application/json'] },
      body: JSON.stringify(object),
    };
    return this.#core.send({ web });
  }

  /** Yields watch events until `isClosed`, reopening the watch whenever it ends. */
  async *watch<T>(url: string, isClosed: () => boolean): AsyncGenerator<WatchLine<T>> {
    while (!isClosed()) {
      const web = this.#request(`${url}?watch=true`, 'application/json');
      const { pieces } = await this.#core.sendStreaming({ web });
      for await (const chunk of pieces)
        for (const line of chunk.split('\n')) if (line) yield JSON.parse(line) as WatchLine<T>;
      await sleep(retryMs);
    }
  }

  #request(url: string, accept: string): WebRequest {
    const clientCertificate = this.#certificate;
    return { method: 'GET', url, headers: { accept: [accept] }, body: '', clientCertificate };
  }
}
