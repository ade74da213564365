import type { IncomingMessage } from 'node:http';
import { text } from 'node:stream/consumers';
import { ApiError, apiResources, type KubernetesObject, type WatchEvent } from 'course/kit';
import type { MirroredObject } from './mirror.ts';
import type { Connection } from './read-kubeconfig.ts';
import { type ApiRequest, RequestFilter } from './request-filter.ts';

type WatchedResource = 'nodes' | 'pods';

interface Page {
  readonly metadata: { readonly resourceVersion: string; readonly continue?: string };
  readonly items?: MirroredObject[];
}

const timeoutMs = 15_000;
/**
 * The apiserver sends a bookmark every minute, so a longer silence means that the connection is
 * lost.
 */
const idleTimeoutMs = 150_000;
const pageSize = 500;

/**
 * The only client through which `cluster join`, which runs the learner's scheduler against a real
 * cluster, reaches the apiserver. Every call goes through the RequestFilter, which only allows what
 * a scheduler needs, and writes only in a namespace that has opted in with a label.
 */
export class FilteredClient {
  readonly #connection: Connection;
  readonly #filter: RequestFilter;

  constructor(connection: Connection, namespace: string) {
    this.#connection = connection;
    this.#filter = new RequestFilter({
      namespace,
      now: Date.now,
      read: (path) => this.#read(path),
    });
  }

  /** Rejects with NoConsentError if the namespace hasn't opted in. */
  checkConsent(): Promise<void> {
    return this.#filter.checkConsent();
  }

  /** Filters and sends a call. Rejects with ApiError, NoConsentError or a network error. */
  async call(untrusted: unknown): Promise<unknown> {
    return this.#fetch(await this.#filter.admit(untrusted));
  }

  /**
   * Lists a resource in all namespaces. Adds `apiVersion` and `kind`, which a real apiserver omits
   * from list items.
   */
  async list(
    resource: WatchedResource,
  ): Promise<{ items: MirroredObject[]; resourceVersion: string }> {
    const { apiVersion, kind } = apiResources[resource];
    const items: MirroredObject[] = [];
    let page: Page | undefined;
    do {
      const query = { limit: pageSize, continue: page?.metadata.continue };
      page = (await this.call({ verb: 'list', resource, query })) as Page;
      for (const item of page.items ?? [])
        items.push({ ...item, apiVersion, kind } as MirroredObject);
    } while (page.metadata.continue);
    return { items, resourceVersion: page.metadata.resourceVersion };
  }

  /** Starts a watch. Resolves once the apiserver has accepted it. */
  async watch(
    resource: WatchedResource,
    resourceVersion: string,
    signal: AbortSignal,
  ): Promise<AsyncIterable<WatchEvent<MirroredObject>>> {
    const query = { resourceVersion, allowWatchBookmarks: true };
    const request = await this.#filter.admit({ verb: 'watch', resource, query });
    const idle = new AbortController();
    const timer = setTimeout(() => idle.abort(), idleTimeoutMs).unref();
    const response = await this.#send(request, AbortSignal.any([signal, idle.signal]));
    return readEvents(response, timer);
  }

  async #read(path: string): Promise<KubernetesObject | undefined> {
    try {
      return (await this.#fetch({ method: 'GET', path })) as KubernetesObject;
    } catch (error) {
      if (error instanceof ApiError && error.code === 404) return undefined;
      throw error;
    }
  }

  async #fetch(request: ApiRequest): Promise<unknown> {
    return parseObject(await text(await this.#send(request, AbortSignal.timeout(timeoutMs))));
  }

  async #send(request: ApiRequest, signal: AbortSignal): Promise<IncomingMessage> {
    const response = await this.#connection.send(request, signal);
    const { statusCode: code = 500 } = response;
    if (code < 300) return response;
    throw new ApiError({ code, message: readMessage(await text(response)) ?? `HTTP ${code}` });
  }
}

/** Yields watch events until the stream ends for any reason. */
async function* readEvents(response: IncomingMessage, idleTimer: NodeJS.Timeout) {
  try {
    let partialLine = '';
    for await (const chunk of response.setEncoding('utf8')) {
      idleTimer.refresh();
      const lines = `${partialLine}${chunk}`.split('\n');
      partialLine = lines.pop() ?? '';
      for (const line of lines) yield parseObject(line) as WatchEvent<MirroredObject>;
    }
  } catch {
    // The relist that follows will show whether the apiserver is down.
  } finally {
    clearTimeout(idleTimer);
    response.destroy();
  }
}

/**
 * Drops nulls, which Go writes for some empty lists and times but the kit's types don't allow. Also
 * drops `managedFields`, which is large and unused.
 */
function parseObject(json: string): unknown {
  return JSON.parse(json, (key, value) =>
    value === null || (key === 'managedFields' && Array.isArray(value)) ? undefined : value,
  );
}

function readMessage(body: string): string | undefined {
  try {
    return JSON.parse(body).message;
  } catch {
    return undefined;
  }
}
