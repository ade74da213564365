// A goal is a practice task that is set up and checked in the learner's cluster, or in a temporary
// "throwaway" cluster. Goals use `GoalCluster`, which sends its requests over a `GoalConnection` to
// a live or simulated cluster.
import {
  type ApiResource,
  apiResources,
  type ResourceName,
  type ResourceTypes,
  type Stored,
  type Unstructured,
} from 'course/kit';
import { t } from '../../../text/messages.ts';
import type { ClusterView } from '../../daemon/control/cluster-view.ts';
import type { ContainerLocation } from '../../kubernetes/http/pod-connection.ts';
import { toAsciiJson, type WebRequest } from '../../kubernetes/http/web-request.ts';
import type { EtcdCall, EtcdResults } from '../../kubernetes/live/etcd-call.ts';
import type {
  ComponentQuery,
  CoreResponse,
  Dial,
  GoalTapCommand,
  Interference,
} from '../../kubernetes/live/exchange.ts';
import { resourceUrl } from '../../kubernetes/objects/resource-url.ts';
import type { StageStore } from './stages/stage-store.ts';

export interface ApiRequest {
  readonly method: 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE';
  readonly url: string;
  readonly body?: object;
  /** The user to impersonate. */
  readonly as?: string;
}

/**
 * A request to run a command in a container or, without `command`, to read its log. It's sent over
 * the daemon's control socket.
 */
export interface ContainerRequest {
  readonly at: ContainerLocation;
  readonly command?: readonly string[] | undefined;
}

export interface ContainerResponse {
  /** Null if the container isn't running or the executable doesn't exist. */
  readonly exitCode: number | null;
  readonly output: string;
  readonly errors: string;
  /** Whether the container is isolated from the host. False without bubblewrap. */
  readonly isConfined: boolean;
}

/**
 * A request from a goal: an HTTP request, an etcd call, a Service routing lookup (`dial`) or a
 * component query (`question`). The connection sends it with admin credentials.
 */
export type GoalRequest =
  | { readonly web: WebRequest }
  | { readonly etcd: EtcdCall }
  | { readonly dial: Dial }
  | { readonly question: ComponentQuery }
  | { readonly goalTap: GoalTapCommand }
  /** Injects or reverts a failure. */
  | { readonly deed: Interference };

/** The transport between a goal and its cluster. */
export interface GoalConnection {
  readonly request: (request: GoalRequest) => Promise<CoreResponse>;
  /** Absent if the connection is only used for API requests. */
  readonly accessContainer?: (request: ContainerRequest) => Promise<ContainerResponse>;
  /** Returns the Ingress router's HTTPS port, if it has one. Absent on simulated machines. */
  readonly findHttpsPort?: () => Promise<number | undefined>;
  /** The directory of the learner's workspace. Absent on simulated machines. */
  readonly workspace?: string;
  /** Waits for one polling interval. */
  readonly pause: () => Promise<void>;
  /** Aborts when the work must stop. Only `makeAbortable` sets it, as it does for every trial. */
  readonly signal?: AbortSignal;
  /** Returns whose files the cluster is running, and its recent activity. */
  readonly view?: () => Promise<Pick<ClusterView, 'parts' | 'happenings'>>;
  /** The path of the admin's kubeconfig. Only on a throwaway cluster. */
  readonly kubeconfig?: string;
  /** Saves an etcd snapshot for the learner under this file name. Only on a throwaway cluster. */
  readonly backUp?: (name: string) => Promise<void>;
  /** Returns whether there's a copy of the cluster from which this stage can begin again. */
  readonly hasStageCopy?: (index: number) => boolean;
  /** Absent if the connection is only used for checks. */
  readonly stageStore?: StageStore;
}

/** A live cluster's pause lasts a quarter of a second. */
export const pollsPerSecond = 4;
/** The default number of polls before `waitFor` gives up. */
const defaultMaxPolls = 30 * pollsPerSecond;

/**
 * The client that a goal uses to set up and check a cluster. It acts as the admin, in the goal's
 * namespace.
 */
export class GoalCluster {
  constructor(
    readonly namespace: string,
    /** The underlying connection, for code that has its own client, such as Helm. */
    readonly connection: GoalConnection,
  ) {}

  /**
   * Returns the parsed response body, or undefined on a 404. Rejects with the apiserver's message
   * on any other error.
   */
  async request<T = Unstructured>(api: ApiRequest): Promise<T | undefined> {
    const response = await this.connection.request({ web: toWebRequest(api) });
    if (!('web' in response))
      throw new Error('failed' in response ? response.failed : t('no response'));
    const { status, body } = response.web;
    if (status === 404) return undefined;
    const value = body.startsWith('{') ? JSON.parse(body) : { message: body };
    if (status >= 400) throw new Error(value.message);
    return value;
  }

  /** Lists a resource's objects. Namespaced resources are limited to the goal's namespace. */
  list<R extends ResourceName>(resource: R): Promise<Stored<ResourceTypes[R]>[]> {
    return this.listAt(this.#urlOf(apiResources[resource]));
  }

  /** Lists the objects at a collection's URL. Returns none if the collection doesn't exist. */
  async listAt<T = Stored>(url: string): Promise<T[]> {
    return (await this.request<{ items: T[] }>({ method: 'GET', url }))?.items ?? [];
  }

  /** Returns undefined if the object doesn't exist. */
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
    if (!(await this.request({ method: 'POST', url, body })))
      throw new Error(t('{url} is missing', { url }));
  }

  /** Leaves an existing object of the same name as it is. */
  async createIfAbsent<R extends ResourceName>(
    resource: R,
    object: ResourceTypes[R],
  ): Promise<void> {
    if (!(await this.get(resource, object.metadata!.name!))) await this.create(resource, object);
  }

  /**
   * Creates an object in dry-run mode. Returns the object after admission, the apiserver's message
   * if it's rejected, or undefined if the namespace doesn't exist.
   */
  dryRun<R extends ResourceName>(
    resource: R,
    object: object,
  ): Promise<ResourceTypes[R] | string | undefined> {
    const { apiVersion, kind } = apiResources[resource];
    const url = `${this.#urlOf(apiResources[resource])}?dryRun=All`;
    const body = { apiVersion, kind, ...object };
    return this.request<ResourceTypes[R]>({ method: 'POST', url, body }).catch(
      ({ message }: Error) => message,
    );
  }

  /** Applies a JSON merge patch, in which null removes a field. */
  async patch(resource: ResourceName, name: string, patch: object): Promise<void> {
    const url = this.#urlOf(apiResources[resource], name);
    await this.request({ method: 'PATCH', url, body: patch });
  }

  /** Does nothing if the object doesn't exist. */
  async delete(resource: ResourceName, name: string): Promise<void> {
    const url = this.#urlOf(apiResources[resource], name);
    await this.request({ method: 'DELETE', url, body: { gracePeriodSeconds: 1 } });
  }

  /** Calls etcd, and rejects if the call fails. */
  async etcd<C extends EtcdCall['call']>(
    etcd: EtcdCall & { readonly call: C },
  ): Promise<EtcdResults[C]> {
    const response = await this.connection.request({ etcd });
    if ('etcd' in response && 'value' in response.etcd)
      return response.etcd.value as EtcdResults[C];
    throw new Error(t("etcd didn't respond: {response}", { response: JSON.stringify(response) }));
  }

  /** Queries a component, such as the DNS server. Rejects if the query fails. */
  async queryComponent<T>(query: ComponentQuery): Promise<T> {
    const response = await this.connection.request({ question: query });
    if ('told' in response) return response.told as T;
    throw new Error('failed' in response ? response.failed : t('no response'));
  }

  /**
   * Returns the endpoint that kube-proxy would send a connection to, or undefined if it would be
   * refused or dropped.
   */
  async dial(dial: Dial): Promise<Pick<Dial, 'address' | 'port'> | undefined> {
    const response = await this.connection.request({ dial });
    if ('dial' in response) return typeof response.dial === 'string' ? undefined : response.dial;
    throw new Error('failed' in response ? response.failed : t('no response'));
  }

  /** Returns a client for another namespace of the same cluster. */
  inNamespace(namespace: string): GoalCluster {
    return new GoalCluster(namespace, this.connection);
  }

  /** Stops or starts a component. Only for goals with a throwaway cluster. */
  async interfere(action: Interference): Promise<void> {
    await this.connection.request({ deed: action });
  }

  /** Saves an etcd snapshot for the learner. Only for goals with a throwaway cluster. */
  async backUp(name: string): Promise<void> {
    await this.connection.backUp?.(name);
  }

  /** Polls until the condition is true. Returns false on a timeout. */
  async waitFor(condition: () => Promise<boolean>, maxPolls = defaultMaxPolls): Promise<boolean> {
    for (let poll = 0; poll < maxPolls; poll++) {
      if (await condition()) return true;
      await this.connection.pause();
    }
    return false;
  }

  #urlOf(resource: ApiResource, name?: string): string {
    return resourceUrl(resource, this.namespace, name);
  }
}

function toWebRequest({ method, url, body, as }: ApiRequest): WebRequest {
  const type = method === 'PATCH' ? 'application/merge-patch+json' : 'application/json';
  const headers = {
    accept: ['application/json'],
    'content-type': [type],
    ...(as && { 'impersonate-user': [as] }),
  };
  return { method, url, headers, body: body ? toAsciiJson(body) : '' };
}
