import { json } from 'node:stream/consumers';
import type { Secret, Stored } from 'course/kit';
import type { Connection } from '../../join/read-kubeconfig.ts';
import {
  findLoan,
  findOwnCode,
  findUnfinished,
  findViolation,
  type Key,
  type Loan,
  type Snapshot,
  shop,
  type TrackedKey,
  type Violation,
} from './rules.ts';

/** An admin's connection to the cluster. */
export type Upstream = Pick<Connection, 'forward' | 'close'>;

export const keysPath = `/apis/concierge.example/v1/namespaces/${shop}/keys`;
const namePrefix = 'door-';

export function getSecretPath(namespace: string, name: string): string {
  return `/api/v1/namespaces/${namespace}/secrets/${name}`;
}

/** What has changed since the previous look. */
export interface Look {
  readonly violation?: Violation | undefined;
  readonly hasChanged: boolean;
  readonly hasKeyChanged: boolean;
}

/** The course's own view of the trials' Keys, as the cluster's admin. */
export class Shop {
  keys: TrackedKey[] = [];
  #loans: Loan[] = [];
  #serial = 0;

  constructor(
    private readonly upstream: Upstream,
    private readonly signal: AbortSignal,
  ) {}

  /** Resolves to undefined if the object doesn't exist. A PATCH is a merge patch. */
  async request<T>(method: string, path: string, body?: object): Promise<T | undefined> {
    const type = method === 'PATCH' ? 'application/merge-patch+json' : 'application/json';
    const headers = { accept: 'application/json', 'content-type': type };
    const request = { method, path, headers, body: body && JSON.stringify(body) };
    const response = await this.upstream.forward(request, this.signal);
    const value = await json(response);
    if (response.statusCode === 404) return undefined;
    if (response.statusCode! >= 300) throw new Error((value as Error).message);
    return value as T;
  }

  /** Begins to follow a name that no earlier trial has used. */
  track(holder: string): TrackedKey {
    const name = namePrefix + ++this.#serial;
    const key: TrackedKey = { name, holder, now: { copies: [] }, codes: new Set() };
    this.keys.push(key);
    return key;
  }

  forget(): void {
    this.keys = [];
    this.#loans = [];
  }

  findUnfinished(): string | undefined {
    return this.keys.map(findUnfinished).find(Boolean);
  }

  /** A Secret that was just `written` counts, even if the garbage collector was quicker than us. */
  async look(written?: Stored): Promise<Look> {
    const looks = await Promise.all(this.keys.map((key) => this.#lookAt(key, written)));
    return {
      violation: looks.map(({ violation }) => violation).find(Boolean),
      hasChanged: looks.some(({ hasChanged }) => hasChanged),
      hasKeyChanged: looks.some(({ hasKeyChanged }) => hasKeyChanged),
    };
  }

  /** Shows where the Secrets are and how their codes begin, as in `shop:7f3e ada:7f3e`. */
  describeSecrets(): string {
    const secrets = this.keys.flatMap(({ now }) => [now.original ?? [], now.copies].flat());
    return secrets
      .map(({ metadata, data }) => {
        const code = Buffer.from(data?.code ?? '', 'base64').toString('latin1');
        return `${metadata.namespace}:${code.replace(/[^!-~]/g, '?').slice(0, 4)}`;
      })
      .join(' ');
  }

  /** Deletes what earlier trials have left, whatever its finalizers. */
  async clear(): Promise<void> {
    const keys = await this.#list<Key>(keysPath);
    const secrets = await this.#list<Stored<Secret>>('/api/v1/secrets');
    const paths = [
      ...keys.map(({ metadata }) => `${keysPath}/${metadata.name}`),
      ...secrets
        .filter(({ metadata }) => metadata.name.startsWith(namePrefix))
        .map(({ metadata }) => getSecretPath(metadata.namespace!, metadata.name)),
    ];
    for (const path of paths) {
      await this.request('PATCH', path, { metadata: { finalizers: null } });
      await this.request('DELETE', path);
    }
  }

  async #lookAt(tracked: TrackedKey, written?: Stored): Promise<Look> {
    const { name, now: before } = tracked;
    // Secrets are found by name, so that one without the labels can be explained.
    const [key, secrets] = await Promise.all([
      this.request<Key>('GET', `${keysPath}/${name}`),
      this.#list<Stored<Secret>>(`/api/v1/secrets?fieldSelector=metadata.name%3D${name}`),
    ]);
    if (written && isCollected(written, name, secrets)) secrets.push(written as Stored<Secret>);
    const original = secrets.find(({ metadata }) => metadata.namespace === shop);
    const now = { key, original, copies: secrets.filter((each) => each !== original) };
    tracked.now = now;
    const ownCode = findOwnCode(now);
    if (ownCode) tracked.codes.add(ownCode);
    const loan = findLoan(now);
    if (loan && !this.#loans.some(({ code }) => code === loan.code)) this.#loans.push(loan);
    return {
      violation: findViolation(tracked, before, this.#loans),
      hasChanged: listVersions(before) !== listVersions(now),
      hasKeyChanged: before.key?.metadata.resourceVersion !== key?.metadata.resourceVersion,
    };
  }

  async #list<T>(path: string): Promise<T[]> {
    return (await this.request<{ items: T[] }>('GET', path))?.items ?? [];
  }
}

function isCollected(written: Stored, name: string, secrets: readonly Stored[]): boolean {
  const { kind, metadata } = written;
  if (kind !== 'Secret' || metadata.name !== name || metadata.deletionTimestamp) return false;
  return !secrets.some((each) => each.metadata.uid === metadata.uid);
}

function listVersions({ key, original, copies }: Snapshot): string {
  return [key, original, ...copies].map((each) => each?.metadata.resourceVersion).join();
}
