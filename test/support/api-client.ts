import { HttpsBackend } from '../../cluster/client/https-backend.ts';
import type { Certificates } from '../../cluster/servers/certificates/certificates.ts';

/** An answer of the apiserver. */
export interface ApiAnswer {
  readonly status: number;
  // biome-ignore lint/suspicious/noExplicitAny: tests look into all kinds of objects.
  readonly object: any;
}

/** The admin as a client of a cluster's apiserver, for whom every answer is an object. */
export class ApiClient {
  readonly #client: HttpsBackend;

  constructor(port: number, certificates: Certificates) {
    this.#client = new HttpsBackend(port, certificates);
  }

  /** Rejects when the connection breaks before the answer is whole. */
  async ask(method: string, path: string, body?: object): Promise<ApiAnswer> {
    const contentType =
      method === 'PATCH' ? 'application/strategic-merge-patch+json' : 'application/json';
    const answer = await this.#client.send(method, path, { ...(body && { body }), contentType });
    return { status: answer.status, object: JSON.parse(answer.text) };
  }

  /** Rejects with the server's words if it refuses. */
  async do(method: string, path: string, body?: object): Promise<ApiAnswer['object']> {
    const { status, object } = await this.ask(method, path, body);
    if (status >= 400) throw new Error(`${method} ${path}: ${status} ${object.message}`);
    return object;
  }

  close(): void {
    this.#client.close();
  }
}
