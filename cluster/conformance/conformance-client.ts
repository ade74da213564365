import { setTimeout as sleep } from 'node:timers/promises';
import { apiResources, type ResourceName, type ResourceTypes, type Stored } from 'course/kit';
import type { SendOptions } from '../client/backend.ts';
import { ClusterClient, type Json } from '../client/cluster-client.ts';
import { HttpsBackend } from '../client/https-backend.ts';
import { resourceUrl } from '../kubernetes/objects/resource-url.ts';
import type { Certificates } from '../servers/certificates/certificates.ts';
import { type ExecResult, execInContainer, receiveAll } from './exec-client.ts';

/** With the pauses between them, these take at least ten seconds. */
const maxConflictRetries = 23;

export interface WatchEvent {
  readonly type: string;
  readonly object: Json;
}

/** How to reach a cluster as its admin. */
export interface ClusterAddress {
  readonly port: number;
  readonly certificates: Certificates;
  /** Compacts etcd's history up to a revision. */
  readonly compact: (revision: number) => Promise<unknown>;
}

/** Marks a check's namespaces, whose Pods get the supplied images even if real ones are loaded. */
export const checkLabels = { 'course/check': 'true' };

/**
 * The client that a single conformance check uses to reach a live cluster. Each check has its own
 * namespace.
 */
export class ConformanceClient extends ClusterClient<HttpsBackend> {
  readonly #address: ClusterAddress;
  readonly #stopWatches: (() => void)[] = [];
  /** The URLs of the cluster-scoped objects that the check has created, including namespaces. */
  readonly #created: string[] = [];
  readonly #requests: Promise<unknown>[] = [];

  constructor(
    address: ClusterAddress,
    /**
     * The namespace for the check's objects. It's unique, so it also serves as a name for
     * cluster-scoped objects.
     */
    readonly namespace: string,
    /** Fails the check at its next wait. Requests still work, so that it can undo its changes. */
    private readonly signal?: AbortSignal,
  ) {
    super(new HttpsBackend(address.port, address.certificates));
    this.#address = address;
  }

  override async send(
    method: string,
    url: string,
    options?: SendOptions,
  ): ReturnType<ClusterClient['send']> {
    const request = super.send(method, url, options);
    this.#requests.push(request);
    const response = await request;
    const { name, namespace } = response.body?.metadata ?? {};
    if (method === 'POST' && response.status === 201 && name && !namespace)
      this.#created.push(`${url.split('?')[0]}/${name}`);
    return response;
  }

  /** Returns the URL of a built-in resource's collection, or of the named object. */
  url(resource: ResourceName, name?: string): string {
    return resourceUrl(apiResources[resource], this.namespace, name);
  }

  /** Creates an object of a built-in resource in the check's namespace. */
  create(resource: ResourceName, object: object) {
    const { apiVersion, kind } = apiResources[resource];
    return this.request('POST', this.url(resource), { apiVersion, kind, ...object });
  }

  /** Lists a built-in resource's objects. Namespaced ones are limited to the check's namespace. */
  async list<R extends ResourceName>(
    resource: R,
    labelSelector?: string,
  ): Promise<Stored<ResourceTypes[R]>[]> {
    const query = labelSelector ? `?labelSelector=${encodeURIComponent(labelSelector)}` : '';
    return (await this.get(this.url(resource) + query)).items;
  }

  /** Returns a response that needn't be JSON, such as a log, whatever its status. */
  async getText(url: string): Promise<string> {
    return (await this.send('GET', url, { accept: '*/*' })).text;
  }

  strategicPatch(url: string, patch: object): Promise<Json> {
    return this.request('PATCH', url, patch, {
      contentType: 'application/strategic-merge-patch+json',
    });
  }

  jsonPatch(url: string, ...operations: readonly object[]): Promise<Json> {
    return this.request('PATCH', url, operations, { contentType: 'application/json-patch+json' });
  }

  /** Reads, edits and writes an object, retrying on conflict. Returns the stored object. */
  async update(url: string, edit: (object: Json) => void): Promise<Json> {
    for (let attempt = 0; ; attempt++) {
      const object = await this.get(url);
      edit(object);
      const { status, body } = await this.send('PUT', url, { body: object });
      if (status < 300) return body;
      if (status !== 409 || attempt === maxConflictRetries)
        throw this.fail('success', `${status} ${body.message}`);
      await this.backend.pause(attempt);
    }
  }

  /**
   * Watches from now, or from the resourceVersion in the URL. Returns an array that grows as events
   * arrive.
   */
  async watch(url: string): Promise<readonly WatchEvent[]> {
    const events: WatchEvent[] = [];
    const path = `${url}${url.includes('?') ? '&' : '?'}watch=true`;
    this.lastRequest = `GET ${path}`;
    const stream = this.backend.streamLines(path, (line) => events.push(JSON.parse(line)));
    this.#stopWatches.push(await this.awaitResponse(stream, 'a watch'));
    return events;
  }

  /**
   * Compacts etcd's history up to a revision. The apiserver does this every five minutes, for
   * revisions older than that.
   */
  async compact(revision: number): Promise<void> {
    await this.#address.compact(revision);
  }

  /** Runs a command in a container in the check's namespace, like `kubectl exec`. */
  exec(pod: string, command: readonly string[], container?: string): Promise<ExecResult> {
    const query = new URLSearchParams(command.map((arg) => ['command', arg]));
    if (container !== undefined) query.set('container', container);
    const path = `${this.url('pods', pod)}/exec?${query}&stdout=true&stderr=true`;
    this.lastRequest = `GET ${path}`;
    const { port, certificates } = this.#address;
    return this.awaitResponse(execInContainer(port, certificates, path), 'the output of a command');
  }

  /**
   * Opens a WebSocket with this subprotocol and returns all messages received until the server
   * closes it.
   */
  readWebSocket(path: string, protocol: string): Promise<readonly Buffer[]> {
    this.lastRequest = `GET ${path} (${protocol})`;
    const { port, certificates } = this.#address;
    return this.awaitResponse(receiveAll(port, certificates, path, protocol), 'a websocket');
  }

  /** Throws MismatchError unless the text contains the substring. */
  expectToContain(text: string, substring: string): void {
    if (!text.includes(substring)) throw this.fail(substring, text);
  }

  /** Uses a longer default timeout, because real containers are slower than simulated ones. */
  override eventually<T>(
    getActual: () => T | Promise<T>,
    expected: T,
    timeoutSeconds = 60,
  ): Promise<void> {
    const poll = (): Promise<T | undefined> => {
      this.signal?.throwIfAborted();
      return getIfAvailable(getActual);
    };
    return super.eventually(poll, expected, timeoutSeconds);
  }

  /**
   * Asserts that a value stays as expected for a few seconds. Use it for things that must not
   * happen.
   */
  async consistently<T>(
    getActual: () => T | Promise<T>,
    expected: T,
    durationSeconds = 3,
  ): Promise<void> {
    for (const end = Date.now() + durationSeconds * 1000; Date.now() < end; await sleep(500)) {
      this.signal?.throwIfAborted();
      this.expect(await getActual(), expected);
    }
  }

  /** Creates the namespace before running the check. */
  override async runWithHooks(check: () => Promise<void>): Promise<void> {
    await this.request('POST', this.url('namespaces'), {
      metadata: { name: this.namespace, labels: checkLabels },
    });
    // Pods can't be created until the namespace has its default ServiceAccount.
    await this.waitForStatusCode(this.url('serviceaccounts', 'default'), 200);
    await check();
  }

  /**
   * Starts deleting what the check has created, newest first, without waiting. Its Pods are killed
   * immediately, and the cluster empties its namespace.
   */
  async deleteCreatedObjects(): Promise<void> {
    // A check that creates objects in parallel can fail before they all exist.
    await Promise.allSettled(this.#requests);
    for (const url of this.#created.splice(0).reverse())
      await this.send('DELETE', url).catch(() => {});
    const immediately = { body: { gracePeriodSeconds: 0, propagationPolicy: 'Background' } };
    // A Job can hold on to a Pod until it's replaced, which a terminating namespace doesn't allow.
    for (const resource of ['jobs', 'pods'] as const)
      await this.send('DELETE', this.url(resource), immediately).catch(() => {});
  }

  /** Closes all open watches and connections. */
  close(): void {
    for (const stop of this.#stopWatches) stop();
    this.backend.close();
  }
}

/**
 * Treats a TypeError as "not ready yet", because the polled value may be in a part of the object
 * that doesn't exist yet, such as its status.
 */
async function getIfAvailable<T>(getActual: () => T | Promise<T>): Promise<T | undefined> {
  try {
    return await getActual();
  } catch (error) {
    if (error instanceof TypeError) return undefined;
    throw error;
  }
}
