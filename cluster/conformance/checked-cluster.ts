import { setTimeout as sleep } from 'node:timers/promises';
import { apiResources, type ResourceName } from 'course/kit';
import { ClusterClient, type Json } from '../client/cluster-client.ts';
import { HttpsBackend } from '../client/https-backend.ts';
import { resourceUrl } from '../kubernetes/objects/resource-url.ts';
import type { Certificates } from '../servers/certificates/certificates.ts';
import { type Executed, execute, receiveAll } from './exec-client.ts';

/** One line of a watch. */
export interface Change {
  readonly type: string;
  readonly object: Json;
}

/** Where a cluster is, and who its admin is. */
export interface ClusterAddress {
  readonly port: number;
  readonly certificates: Certificates;
  /** Has etcd forget all before a revision. */
  readonly compact: (revision: number) => Promise<unknown>;
}

/** A running cluster as a client sees it who has a namespace for one check. */
export class CheckedCluster extends ClusterClient<HttpsBackend> {
  readonly #address: ClusterAddress;
  readonly #open: (() => void)[] = [];
  readonly #left: string[] = [];

  constructor(
    address: ClusterAddress,
    /** Where the check's objects are. It is also a name for what has no namespace: no other check has it. */
    readonly namespace: string,
  ) {
    super(new HttpsBackend(address.port, address.certificates));
    this.#address = address;
  }

  /** Where objects of the built-in API are: all of them, or the one of this name. */
  url(resource: ResourceName, name?: string): string {
    return resourceUrl(apiResources[resource], this.namespace, name);
  }

  /** Makes an object of the built-in API in the check's namespace. */
  create(resource: ResourceName, object: object) {
    const { apiVersion, kind } = apiResources[resource];
    return this.do('POST', this.url(resource), { apiVersion, kind, ...object });
  }

  /** Reads an object, changes it and writes it back, and begins again if somebody else was faster. Gives what is stored then. */
  async change(url: string, edit: (object: Json) => void, tries = 5): Promise<Json> {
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
    this.request = `GET ${path}`;
    const following = this.backend.follow(path, (line) => changes.push(JSON.parse(line)));
    this.#open.push(await this.awaitAnswer(following, 'a watch'));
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
    this.request = `GET ${path}`;
    const { port, certificates } = this.#address;
    return this.awaitAnswer(execute(port, certificates, path), 'the output of a command');
  }

  /** Gives all messages that come over a websocket with this protocol until the server closes it. */
  receive(path: string, protocol: string): Promise<readonly Buffer[]> {
    this.request = `GET ${path} (${protocol})`;
    const { port, certificates } = this.#address;
    return this.awaitAnswer(receiveAll(port, certificates, path, protocol), 'a websocket');
  }

  /** Real containers need longer than simulated ones. */
  override await<T>(look: () => T | Promise<T>, correct: T, seconds = 60): Promise<void> {
    return super.await(() => lookEarly(look), correct, seconds);
  }

  /** For something that must not happen: what is correct now has to stay so, for a few seconds. */
  async stay<T>(look: () => T | Promise<T>, correct: T, seconds = 3): Promise<void> {
    for (const end = Date.now() + seconds * 1000; Date.now() < end; await sleep(500))
      this.expect(await look(), correct);
  }

  /** Has an object deleted when the check is over. Those in the check's namespace go with it. */
  removeLater(url: string): void {
    this.#left.push(url);
  }

  /** Makes the namespace first. */
  override async around(look: () => Promise<void>): Promise<void> {
    await this.do('POST', this.url('namespaces'), { metadata: { name: this.namespace } });
    // Pods need the account that each new namespace gets.
    const account = this.url('serviceaccounts', 'default');
    await this.await(async () => (await this.ask('GET', account)).status, 200);
    await look();
  }

  /** Deletes what has to go, the newest first. */
  async removeAll(): Promise<void> {
    for (const url of this.#left.splice(0).reverse())
      await this.backend.send('DELETE', url, {}).catch(() => {});
  }

  /** Ends what is still open. */
  close(): void {
    for (const end of this.#open) end();
    this.backend.close();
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
