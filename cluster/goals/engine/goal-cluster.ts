import {
  type ApiResource,
  apiResources,
  type ResourceName,
  type ResourceTypes,
  type Stored,
  type Unstructured,
} from 'course/kit';
import type { ContainerLocation } from '../../kubernetes/http/pod-connection.ts';
import type { WebRequest } from '../../kubernetes/http/web-request.ts';
import type { Mistake } from '../../kubernetes/live/component-switches.ts';
import type { EtcdCall, EtcdResults } from '../../kubernetes/live/etcd-call.ts';
import type {
  ComponentQuery,
  CoreResponse,
  Dial,
  Interference,
} from '../../kubernetes/live/exchange.ts';
import { resourceUrl } from '../../kubernetes/objects/resource-url.ts';

/** A request to the apiserver. */
export interface ApiRequest {
  readonly method: 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE';
  readonly url: string;
  readonly body?: object;
  /** The user as whom the admin asks. */
  readonly as?: string;
}

/** A command for a container; without one, its log is read. */
export interface InsideRequest {
  readonly at: ContainerLocation;
  readonly command?: readonly string[] | undefined;
}

export interface InsideAnswer {
  /** Null: the container does not run, or lacks the program. */
  readonly exitCode: number | null;
  readonly output: string;
  readonly errors: string;
  /** False without bubblewrap. */
  readonly isConfined: boolean;
}

/** What a goal asks of a cluster. Whoever carries it there makes it the admin's. */
export type GoalRequest =
  | { readonly web: WebRequest }
  | { readonly etcd: EtcdCall }
  | { readonly dial: Dial }
  | { readonly question: ComponentQuery }
  | { readonly deed: Interference };

/** A cluster of its own for a goal that breaks the control plane. */
export interface ThrowawayPlace {
  /** Makes a new one. The connection leads there from now on. */
  start(goal: string, mistake?: Mistake): Promise<void>;
  /** The connection leads to the learner's cluster again. False if there was none. */
  remove(): Promise<boolean>;
  /** Saves a snapshot of its etcd for the player, as a file of this name. */
  backUp(name: string): Promise<void>;
}

/** How a goal reaches its cluster. */
export interface GoalConnection {
  readonly ask: (request: GoalRequest) => Promise<CoreResponse>;
  /** Absent if nothing can run there. A cluster that an older course has started gives null. */
  readonly inside?: (request: InsideRequest) => Promise<InsideAnswer | null>;
  /** Where the Ingress router serves HTTPS. Absent on made-up machines; undefined if an older course has started the cluster. */
  readonly findHttpsPort?: () => Promise<number | undefined>;
  /** Lets a moment pass. */
  readonly pause: () => Promise<void>;
  /** Absent: it cannot play goals that break the control plane. */
  readonly throwaway?: ThrowawayPlace;
}

/** How often something is looked at before it counts as not happening: half a minute. */
const mostLooks = 120;

/** The cluster as a goal sees it: as its admin, and from its own namespace. */
export class GoalCluster {
  readonly namespace: string;
  readonly #connection: GoalConnection;

  constructor(namespace: string, connection: GoalConnection) {
    this.namespace = namespace;
    this.#connection = connection;
  }

  /** For code that has a client of its own, such as Helm. */
  get connection(): GoalConnection {
    return this.#connection;
  }

  /** The answer's JSON; undefined when there is no such thing. Rejects with the apiserver's message when it refuses. */
  async request<T = Unstructured>(api: ApiRequest): Promise<T | undefined> {
    const answer = await this.#connection.ask({ web: writeRequest(api) });
    if (!('web' in answer)) throw new Error('failed' in answer ? answer.failed : 'no response');
    const { status, body } = answer.web;
    if (status === 404) return undefined;
    const value = body.startsWith('{') ? JSON.parse(body) : { message: body };
    if (status >= 400) throw new Error(value.message);
    return value;
  }

  /** Of the goal's namespace, where the resource has namespaces. */
  async list<R extends ResourceName>(resource: R): Promise<Stored<ResourceTypes[R]>[]> {
    const url = this.#urlOf(apiResources[resource]);
    const list = await this.request<{ items: Stored<ResourceTypes[R]>[] }>({ method: 'GET', url });
    return list?.items ?? [];
  }

  /** Undefined when there is none of this name. */
  get<R extends ResourceName>(
    resource: R,
    name: string,
  ): Promise<Stored<ResourceTypes[R]> | undefined> {
    return this.request({ method: 'GET', url: this.#urlOf(apiResources[resource], name) });
  }

  async create<R extends ResourceName>(resource: R, object: ResourceTypes[R]): Promise<void> {
    const { apiVersion, kind } = apiResources[resource];
    const url = this.#urlOf(apiResources[resource]);
    const body = { apiVersion, kind, ...object };
    if (!(await this.request({ method: 'POST', url, body }))) throw new Error(`${url} is missing`);
  }

  /** Merges this into an object; null takes a field away. */
  async patch(resource: ResourceName, name: string, change: object): Promise<void> {
    const url = this.#urlOf(apiResources[resource], name);
    await this.request({ method: 'PATCH', url, body: change });
  }

  /** Does nothing when there is none. */
  async delete(resource: ResourceName, name: string): Promise<void> {
    const url = this.#urlOf(apiResources[resource], name);
    await this.request({ method: 'DELETE', url, body: { gracePeriodSeconds: 1 } });
  }

  /** Rejects when etcd refuses. */
  async etcd<C extends EtcdCall['call']>(
    etcd: EtcdCall & { readonly call: C },
  ): Promise<EtcdResults[C]> {
    const answer = await this.#connection.ask({ etcd });
    if ('etcd' in answer && 'value' in answer.etcd) return answer.etcd.value as EtcdResults[C];
    throw new Error(`etcd didn't respond: ${JSON.stringify(answer)}`);
  }

  /** What a component, such as the name server, answers. Rejects when it fails. */
  async ask<T>(question: ComponentQuery): Promise<T> {
    const answer = await this.#connection.ask({ question });
    if ('told' in answer) return answer.told as T;
    throw new Error('failed' in answer ? answer.failed : 'no response');
  }

  /** Where kube-proxy sends a connection; undefined when it refuses or drops it. */
  async dial(dial: Dial): Promise<Pick<Dial, 'address' | 'port'> | undefined> {
    const answer = await this.#connection.ask({ dial });
    if ('dial' in answer) return typeof answer.dial === 'string' ? undefined : answer.dial;
    throw new Error('failed' in answer ? answer.failed : 'no response');
  }

  /** The same cluster, seen from another namespace. */
  inNamespace(namespace: string): GoalCluster {
    return new GoalCluster(namespace, this.#connection);
  }

  /** Stops or starts a part. Only for goals with a throwaway cluster. */
  async interfere(deed: Interference): Promise<void> {
    await this.#connection.ask({ deed });
  }

  /** Saves a snapshot of etcd for the player. Only for goals with a throwaway cluster. */
  async backUp(name: string): Promise<void> {
    await this.#connection.throwaway?.backUp(name);
  }

  /** Waits until something is so. False when it does not come. */
  async waitFor(isSo: () => Promise<boolean>, looks = mostLooks): Promise<boolean> {
    for (let look = 0; look < looks; look++) {
      if (await isSo()) return true;
      await this.#connection.pause();
    }
    return false;
  }

  #urlOf(resource: ApiResource, name?: string): string {
    return resourceUrl(resource, this.namespace, name);
  }
}

function writeRequest({ method, url, body, as }: ApiRequest): WebRequest {
  const type = method === 'PATCH' ? 'application/merge-patch+json' : 'application/json';
  const headers = {
    accept: ['application/json'],
    'content-type': [type],
    ...(as && { 'impersonate-user': [as] }),
  };
  return { method, url, headers, body: body ? writeJson(body) : '' };
}

/** With one character a byte. */
function writeJson(value: object): string {
  return JSON.stringify(value).replace(
    /[^\0-\x7F]/g,
    (sign) => `\\u${sign.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}
