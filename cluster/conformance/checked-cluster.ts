import { setTimeout as sleep } from 'node:timers/promises';
import { apiResources, deepEqual, type ResourceName } from 'course/kit';
import { Surprise, tellValue } from '../diagnosis/surprise.ts';
import { resourceUrl } from '../kubernetes/objects/resource-url.ts';
import type { Certificates } from '../servers/certificates/certificates.ts';
import { type Executed, execute, receiveAll } from './exec-client.ts';
import { HttpsClient, type SendOptions } from './https-client.ts';

/** One line of a watch. */
export interface Change {
  readonly type: string;
  // biome-ignore lint/suspicious/noExplicitAny: checks look into all kinds of objects.
  readonly object: any;
}

/** Where a cluster is, and who its admin is. */
export interface ClusterAddress {
  readonly port: number;
  readonly certificates: Certificates;
  /** Has etcd forget all before a revision. */
  readonly compact: (revision: number) => Promise<unknown>;
}

const shortestMs = 50;
const longestMs = 500;

/** A running cluster as a client sees it who has a namespace for one check. */
export class CheckedCluster {
  readonly #address: ClusterAddress;
  readonly #client: HttpsClient;
  readonly #open: (() => void)[] = [];
  readonly #left: string[] = [];
  #request = 'nothing yet';

  constructor(
    address: ClusterAddress,
    /** Where the check's objects are. It is also a name for what has no namespace: no other check has it. */
    readonly namespace: string,
  ) {
    this.#address = address;
    this.#client = new HttpsClient(address.port, address.certificates);
  }

  /** Where objects of the built-in API are: all of them, or the one of this name. */
  url(resource: ResourceName, name?: string): string {
    return resourceUrl(apiResources[resource], this.namespace, name);
  }

  /** Sends a request. `body` is what came as JSON, or an empty object. */
  async ask(method: string, url: string, options: SendOptions = {}) {
    this.#request = `${method} ${url}`;
    const answer = await this.#client.send(method, url, options).catch((error: Error) => {
      throw this.fail('an answer', error.message);
    });
    return { ...answer, body: readJson(answer.text) };
  }

  /** The same for a request that any correct cluster carries out. Gives the object that came. */
  async do(method: string, url: string, body?: object | string, options: SendOptions = {}) {
    const answer = await this.ask(method, url, { ...options, ...(body && { body }) });
    if (answer.status < 300) return answer.body;
    throw this.fail('success', `${answer.status} ${answer.body.message ?? answer.text}`.trim());
  }

  get(url: string) {
    return this.do('GET', url);
  }

  /** Makes an object of the built-in API in the check's namespace. */
  create(resource: ResourceName, object: object) {
    const { apiVersion, kind } = apiResources[resource];
    return this.do('POST', this.url(resource), { apiVersion, kind, ...object });
  }

  /** Reads an object, changes it and writes it back, and begins again if somebody else was faster. Gives what is stored then. */
  // biome-ignore lint/suspicious/noExplicitAny: checks look into all kinds of objects.
  async change(url: string, edit: (object: any) => void, tries = 5): Promise<any> {
    const object = await this.get(url);
    edit(object);
    const answer = await this.ask('PUT', url, { body: object });
    if (answer.status < 300) return answer.body;
    if (answer.status === 409 && tries > 1) return this.change(url, edit, tries - 1);
    throw this.fail('success', `${answer.status} ${answer.body.message}`);
  }

  /** Follows changes, from now on or from the version that the URL names. Gives a list that grows. */
  async watch(url: string): Promise<readonly Change[]> {
    const changes: Change[] = [];
    const path = `${url}${url.includes('?') ? '&' : '?'}watch=true`;
    this.#request = `GET ${path}`;
    const end = await this.#client
      .follow(path, (line) => changes.push(JSON.parse(line)))
      .catch((error: Error) => {
        throw this.fail('a watch', error.message);
      });
    this.#open.push(end);
    return changes;
  }

  /** Has etcd forget all before a revision. The apiserver does it every five minutes, with what is older than that. */
  async compact(revision: number): Promise<void> {
    await this.#address.compact(revision);
  }

  /** Runs a command in a container of the check's namespace, as `kubectl exec` does. */
  exec(pod: string, command: readonly string[], container?: string): Promise<Executed> {
    const query = new URLSearchParams(command.map((word) => ['command', word]));
    if (container !== undefined) query.set('container', container);
    const path = `${this.url('pods', pod)}/exec?${query}&stdout=true&stderr=true`;
    this.#request = `GET ${path}`;
    const { port, certificates } = this.#address;
    return execute(port, certificates, path).catch((error: Error) => {
      throw this.fail('the output of a command', error.message);
    });
  }

  /** Gives all messages that come over a websocket with this protocol until the server closes it. */
  receive(path: string, protocol: string): Promise<readonly Buffer[]> {
    this.#request = `GET ${path} (${protocol})`;
    const { port, certificates } = this.#address;
    return receiveAll(port, certificates, path, protocol).catch((error: Error) => {
      throw this.fail('a websocket', error.message);
    });
  }

  /** Throws Surprise unless exactly this came of the last request. */
  expect(came: unknown, correct: unknown): void {
    if (!deepEqual(came, correct)) throw this.fail(tellValue(correct), tellValue(came));
  }

  /** The same for something that needs time: looks again and again, for so many seconds at most. */
  async await<T>(look: () => T | Promise<T>, correct: T, seconds = 60): Promise<void> {
    const end = Date.now() + seconds * 1000;
    let came = await lookEarly(look);
    for (let ms = shortestMs; !deepEqual(came, correct); ms = Math.min(2 * ms, longestMs)) {
      if (Date.now() > end)
        throw this.fail(tellValue(correct), `${tellValue(came)}, still after ${seconds} seconds`);
      await sleep(ms);
      came = await lookEarly(look);
    }
  }

  /** For something that must not happen: what is correct now has to stay so, for a few seconds. */
  async stay<T>(look: () => T | Promise<T>, correct: T, seconds = 3): Promise<void> {
    for (const end = Date.now() + seconds * 1000; Date.now() < end; await sleep(longestMs))
      this.expect(await look(), correct);
  }

  /** To be thrown where something else is to be seen than what every correct cluster shows. */
  fail(correct: string, came: string): Surprise {
    return new Surprise({ request: this.#request, correct, came });
  }

  /** Has an object deleted when the check is over. Those in the check's namespace go with it. */
  removeLater(url: string): void {
    this.#left.push(url);
  }

  /** Deletes what has to go, the newest first. */
  async removeAll(): Promise<void> {
    for (const url of this.#left.splice(0).reverse())
      await this.#client.send('DELETE', url).catch(() => {});
  }

  /** Ends what is still open. */
  close(): void {
    for (const end of this.#open) end();
    this.#client.close();
  }
}

// biome-ignore lint/suspicious/noExplicitAny: checks look into all kinds of objects.
function readJson(text: string): any {
  try {
    return JSON.parse(text);
  } catch {
    return {};
  }
}

/** What is waited for can be in a part of an object that is not there yet, such as its status. */
async function lookEarly<T>(look: () => T | Promise<T>): Promise<T | undefined> {
  try {
    return await look();
  } catch (error) {
    if (error instanceof TypeError) return undefined;
    throw error;
  }
}
