import type { Message } from '../../../cluster/servers/etcd/protobuf/message-types.ts';
import { readMessage } from '../../../cluster/servers/etcd/protobuf/read-message.ts';
import { writeMessage } from '../../../cluster/servers/etcd/protobuf/write-message.ts';
import { RawClient } from '../../../cluster/servers/etcd/testing/raw-client.ts';
import type { LiveWorkspace } from '../../support/live-workspace.ts';

/**
 * Two clients that write continuously and record what was acknowledged: one through the apiserver,
 * the other directly to etcd.
 */
export class Writers {
  readonly #workspace: LiveWorkspace;
  readonly #configMaps = new Map<string, string>();
  readonly #keys = new Map<string, string>();
  /** The latest revision that each client has seen. */
  #revisions = { api: 0, etcd: 0 };
  readonly #revisionRegressions: string[] = [];
  #isStopped = false;
  #attempts = 0;
  #loops: Promise<unknown> | undefined;

  constructor(workspace: LiveWorkspace) {
    this.#workspace = workspace;
  }

  /** The number of acknowledged writes. */
  get acknowledged(): number {
    return this.#configMaps.size + this.#keys.size;
  }

  start(): void {
    this.#isStopped = false;
    this.#loops = Promise.all([
      this.#repeat((number) => this.#writeConfigMap(`c-${number}`)),
      this.#repeat((number) => this.#writeKey(`/stamina/${number}`)),
    ]);
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    await this.#loops;
  }

  /**
   * Lists acknowledged writes that are missing or have a different value, and any revision that
   * went backward.
   */
  async findLosses(): Promise<string[]> {
    const { api } = this.#workspace;
    const { items } = await api.request('GET', '/api/v1/namespaces/default/configmaps');
    const maps = new Map(items.map((item: ConfigMap) => [item.metadata.name, item.data?.value]));
    const { kvs } = await this.#range('/stamina/', '/stamina0');
    const keys = new Map(kvs.map(({ key, value }) => [key, value]));
    return [
      ...[...this.#configMaps].filter(([name, value]) => maps.get(name) !== value),
      ...[...this.#keys].filter(([key, value]) => keys.get(key) !== value),
      ...this.#revisionRegressions,
    ].map(String);
  }

  async #repeat(write: (number: number) => Promise<void>): Promise<void> {
    while (!this.#isStopped)
      // A failed write may still have been applied, so never reuse a number.
      await write(++this.#attempts).catch(() => new Promise((resolve) => setTimeout(resolve, 20)));
  }

  async #writeConfigMap(name: string): Promise<void> {
    const value = String(Math.random());
    const path = '/api/v1/namespaces/default/configmaps';
    const created = await this.#workspace.api.request('POST', path, {
      metadata: { name },
      data: { value },
    });
    this.#recordRevision('api', Number(created.metadata.resourceVersion));
    this.#configMaps.set(name, value);
  }

  async #writeKey(key: string): Promise<void> {
    const value = String(Math.random());
    const bytes = await this.#call('Put', writeMessage('PutRequest', { key, value }));
    this.#recordRevision('etcd', readMessage('PutResponse', bytes).header!.revision!);
    this.#keys.set(key, value);
  }

  async #range(key: string, rangeEnd: string): Promise<Message<'RangeResponse'>> {
    const bytes = await this.#call('Range', writeMessage('RangeRequest', { key, rangeEnd }));
    return readMessage('RangeResponse', bytes);
  }

  async #call(method: string, request: Buffer): Promise<Buffer> {
    const { cluster, etcdCertificates } = this.#workspace;
    const client = new RawClient(cluster.etcd[0]!, etcdCertificates);
    try {
      const outcome = await client.call(`/etcdserverpb.KV/${method}`, request);
      if ('bytes' in outcome) return outcome.bytes;
      throw new Error(outcome.details);
    } finally {
      client.close();
    }
  }

  #recordRevision(client: 'api' | 'etcd', revision: number): void {
    const before = this.#revisions[client];
    if (revision <= before)
      this.#revisionRegressions.push(`${client}: revision ${revision} after ${before}`);
    this.#revisions[client] = revision;
  }
}

interface ConfigMap {
  readonly metadata: { readonly name: string };
  readonly data?: { readonly value: string };
}
