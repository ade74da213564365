import { setTimeout as sleep } from 'node:timers/promises';
import { toWebRequest } from '../client/backend.ts';
import type { CoreResponse } from '../kubernetes/live/exchange.ts';
import type { KeyAndCertificate } from '../servers/certificates/authority.ts';
import type { CoreSupervisor } from './core-supervisor.ts';
import type { NewRequest } from './request-queue.ts';

/** A change to a watched object. */
interface WatchEvent<T> {
  readonly type: 'ADDED' | 'MODIFIED' | 'DELETED';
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
  #isClosed = false;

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
    const response = await this.send({ web: toWebRequest('GET', url, { accept }) });
    if (!('web' in response))
      throw new Error('failed' in response ? response.failed : 'no response');
    const body = JSON.parse(response.web.body) as T & { message?: string };
    if (response.web.status >= 400) throw new Error(body.message);
    return body;
  }

  /** Updates an object. Resolves with the response even if it's an error. */
  put(url: string, object: object): Promise<CoreResponse> {
    return this.send({ web: toWebRequest('PUT', url, { body: object }) });
  }

  /** Yields changes until the client is closed, reopening the watch whenever it ends. */
  async *watch<T>(url: string): AsyncGenerator<WatchEvent<T>> {
    const request = toWebRequest('GET', `${url}?watch=true`, {});
    const web = { ...request, clientCertificate: this.#certificate };
    while (!this.#isClosed) {
      const { pieces } = await this.#core.sendStreaming({ web });
      for await (const chunk of pieces) {
        for (const line of chunk.split('\n').filter(Boolean)) {
          const event = JSON.parse(line);
          if (['ADDED', 'MODIFIED', 'DELETED'].includes(event.type)) yield event;
        }
      }
      await sleep(retryMs);
    }
  }

  /** Stops reopening watches. */
  close(): void {
    this.#isClosed = true;
  }
}
