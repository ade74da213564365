import { randomBytes } from 'node:crypto';
import { builtInResources } from '../../cluster/kubernetes/apiserver/catalog/built-in.ts';
import { applyChanges, readPath, type Tree } from './changes.ts';
import { parseBody } from './normalize-response.ts';
import type { Request, Response, Server } from './server.ts';
import type { Manifest } from './subject.ts';

/** Replaces each session's random namespace in responses. */
const placeholderNamespace = 'oracle-000000';

/**
 * Sends requests to a server in a fresh namespace, and tracks the objects they create so they can
 * be deleted.
 */
export class ApiSession {
  readonly #server: Server;
  readonly #namespace = `oracle-${randomBytes(3).toString('hex')}`;
  /** The URLs of the created objects, oldest first. */
  readonly created: string[] = [];

  constructor(server: Server) {
    this.#server = server;
  }

  async send(method: string, url: string, body?: unknown, extraHeaders = {}): Promise<Response> {
    const type = method === 'PATCH' ? 'application/merge-patch+json' : 'application/json';
    const headers: Request['headers'] = {
      'user-agent': 'oracle',
      'content-type': type,
      ...extraHeaders,
    };
    const text = typeof body === 'string' ? body : (JSON.stringify(body) ?? '');
    const request = {
      method,
      url: this.#expandPlaceholders(url),
      headers,
      body: this.#expandPlaceholders(text),
    };
    const response = await this.#server.send(request);
    if (response.code === 201 && !url.includes('dryRun=All')) this.#trackCreated(request, response);
    const maskNamespace = (value: string) =>
      value.replaceAll(this.#namespace, placeholderNamespace);
    return {
      ...response,
      body: maskNamespace(response.body),
      warning: maskNamespace(response.warning),
    };
  }

  /** Sends a request that must succeed, and returns the parsed body. */
  async sendOrThrow(method: string, url: string, body?: unknown): Promise<Tree> {
    const response = await this.send(method, url, body);
    if (response.code >= 300) throw new Error(`${method} ${url} was rejected: ${response.body}`);
    return JSON.parse(response.body);
  }

  /**
   * Deletes all but the oldest `keepCount` objects. Also removes their finalizers, since no
   * controller is running to do it.
   */
  async deleteAllExcept(keepCount: number): Promise<void> {
    for (const url of this.created.splice(keepCount).reverse()) {
      await this.send('DELETE', `${url}?gracePeriodSeconds=0`);
      const remaining = await this.send('PATCH', url, { metadata: { finalizers: null } });
      if (remaining.code !== 200 || !/^\/api\/v1\/namespaces\/[^/]+$/.test(url)) continue;
      await this.send(
        'PUT',
        `${url}/finalize`,
        applyChanges(JSON.parse(remaining.body), { spec: {} }),
      );
    }
  }

  #expandPlaceholders(text: string): string {
    return text
      .replace(/\$repeat\(([^,]+),(\d+)\)/g, (_, part, times) => part.repeat(Number(times)))
      .replaceAll('$namespace', this.#namespace)
      .replaceAll(placeholderNamespace, this.#namespace);
  }

  #trackCreated({ url }: Request, { body }: Response): void {
    const [path = ''] = url.split('?');
    const { name, uid } = (readPath(parseBody(body), 'metadata') ?? {}) as Tree;
    const suffix = `/${encodeURIComponent(`${name}`)}`;
    if (uid) this.created.push(path.endsWith(suffix) ? path : path + suffix);
  }
}

/**
 * Returns the collection URL for a manifest's kind. Kinds that aren't built in are assumed to be
 * namespaced.
 */
export function getCollectionUrl({ apiVersion, kind, metadata }: Manifest): string {
  const { resource, namespaced } = builtInResources.find(
    (each) => each.apiVersion === apiVersion && each.kind === kind,
  ) ?? { resource: `${kind.toLowerCase()}s`, namespaced: true };
  const root = apiVersion === 'v1' ? '/api/v1' : `/apis/${apiVersion}`;
  const scope = namespaced ? `/namespaces/${metadata.namespace ?? '$namespace'}` : '';
  return `${root}${scope}/${resource}`;
}
