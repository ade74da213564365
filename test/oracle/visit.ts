import { randomBytes } from 'node:crypto';
import { builtInResources } from '../../cluster/kubernetes/apiserver/catalog/built-in.ts';
import { parseBody } from './answer.ts';
import { applyChanges, readPath, type Tree } from './changes.ts';
import type { Request, Response, Server } from './server.ts';
import type { Manifest } from './subject.ts';

/** What the namespace of each visit is called in the answers. */
const shownNamespace = 'oracle-000000';

/** Requests to a server in a namespace of their own, which leave nothing behind. */
export class Visit {
  readonly #server: Server;
  readonly #namespace = `oracle-${randomBytes(3).toString('hex')}`;
  /** The URLs of what was created, oldest first. */
  readonly created: string[] = [];

  constructor(server: Server) {
    this.#server = server;
  }

  async send(method: string, url: string, body?: unknown, more = {}): Promise<Response> {
    const type = method === 'PATCH' ? 'application/merge-patch+json' : 'application/json';
    const headers: Request['headers'] = { 'user-agent': 'oracle', 'content-type': type, ...more };
    const text = typeof body === 'string' ? body : (JSON.stringify(body) ?? '');
    const request = { method, url: this.#fill(url), headers, body: this.#fill(text) };
    const response = await this.#server.send(request);
    if (response.code === 201 && !url.includes('dryRun=All')) this.#note(request, response);
    const hide = (shown: string) => shown.replaceAll(this.#namespace, shownNamespace);
    return { ...response, body: hide(response.body), warning: hide(response.warning) };
  }

  /** Sends what has to succeed, and gives the object of the answer. */
  async demand(method: string, url: string, body?: unknown): Promise<Tree> {
    const response = await this.send(method, url, body);
    if (response.code >= 300) throw new Error(`${method} ${url} was refused: ${response.body}`);
    return JSON.parse(response.body);
  }

  /** Removes what was created, but for the oldest. No controller is there to take finalizers away. */
  async removeAllBut(kept: number): Promise<void> {
    for (const url of this.created.splice(kept).reverse()) {
      await this.send('DELETE', `${url}?gracePeriodSeconds=0`);
      const left = await this.send('PATCH', url, { metadata: { finalizers: null } });
      if (left.code !== 200 || !/^\/api\/v1\/namespaces\/[^/]+$/.test(url)) continue;
      await this.send('PUT', `${url}/finalize`, applyChanges(JSON.parse(left.body), { spec: {} }));
    }
  }

  #fill(text: string): string {
    return text
      .replace(/\$repeat\(([^,]+),(\d+)\)/g, (_, part, times) => part.repeat(Number(times)))
      .replaceAll('$namespace', this.#namespace)
      .replaceAll(shownNamespace, this.#namespace);
  }

  #note({ url }: Request, { body }: Response): void {
    const [path = ''] = url.split('?');
    const { name, uid } = (readPath(parseBody(body), 'metadata') ?? {}) as Tree;
    const end = `/${encodeURIComponent(`${name}`)}`;
    if (uid) this.created.push(path.endsWith(end) ? path : path + end);
  }
}

/** Where objects of a manifest's kind are created. A kind that is not built in is taken to be in a namespace. */
export function findCollection({ apiVersion, kind, metadata }: Manifest): string {
  const { resource, namespaced } = builtInResources.find(
    (each) => each.apiVersion === apiVersion && each.kind === kind,
  ) ?? { resource: `${kind.toLowerCase()}s`, namespaced: true };
  const root = apiVersion === 'v1' ? '/api/v1' : `/apis/${apiVersion}`;
  const scope = namespaced ? `/namespaces/${metadata.namespace ?? '$namespace'}` : '';
  return `${root}${scope}/${resource}`;
}
