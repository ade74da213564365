import {
  type Client,
  clientArguments,
  type DeleteOptions,
  type KubernetesList,
  type ListOptions,
  type Patch,
  type ResourceName,
  type ResourceTypes,
  type ResourceWatchOptions,
  type StoredResource,
  type Watch,
} from 'course/kit';

/** The verb of a mutating request. */
export type WriteVerb = 'create' | 'update' | 'updateStatus' | 'patch' | 'delete' | 'bind';

/**
 * A Client call as data. The namespace and name are as the caller passed them, so they may be
 * missing.
 */
export interface ClientRequest {
  readonly verb: WriteVerb | 'get' | 'list' | 'watch';
  readonly resource: ResourceName;
  readonly namespace?: string | undefined;
  readonly name?: string | undefined;
  readonly subresource?: 'status' | 'scale' | undefined;
  /**
   * A write's payload: the object, the patch, the delete options, or the node name of a binding.
   */
  readonly body?: unknown;
}

/**
 * Middleware between a client and its server. It inspects a request, then either forwards it by
 * calling `execute` or throws.
 */
export type Relay = <T>(request: ClientRequest, execute: () => T) => T;

/**
 * A Client that validates each call's arguments, then passes the request through a Relay, which can
 * observe it or inject a failure.
 */
export class RelayClient implements Client {
  readonly #server: Client;
  readonly #relay: Relay;

  constructor(server: Client, relay: Relay) {
    this.#server = server;
    this.#relay = relay;
  }

  get<R extends ResourceName>(
    ...args: [resource: R, namespace: string, name: string]
  ): StoredResource<R> {
    clientArguments.get(...args);
    const [resource, namespace, name] = args;
    return this.#relay({ verb: 'get', resource, namespace, name }, () =>
      this.#server.get(resource, namespace, name),
    );
  }

  list<R extends ResourceName>(
    resource: R,
    namespace?: string,
    options?: ListOptions,
  ): KubernetesList<StoredResource<R>> {
    clientArguments.list(resource, namespace, options);
    return this.#relay({ verb: 'list', resource, namespace }, () =>
      this.#server.list(resource, namespace, options),
    );
  }

  watch<R extends ResourceName>(
    resource: R,
    namespace: string,
    options: ResourceWatchOptions,
  ): Watch<ResourceTypes[R]> {
    clientArguments.watch(resource, namespace, options);
    return this.#relay({ verb: 'watch', resource, namespace }, () =>
      this.#server.watch(resource, namespace, options),
    );
  }

  create<R extends ResourceName>(resource: R, object: ResourceTypes[R]): StoredResource<R> {
    clientArguments.create(resource, object);
    return this.#relay(toRequest('create', resource, object), () =>
      this.#server.create(resource, object),
    );
  }

  update<R extends ResourceName>(resource: R, object: ResourceTypes[R]): StoredResource<R> {
    clientArguments.update(resource, object);
    return this.#relay(toRequest('update', resource, object), () =>
      this.#server.update(resource, object),
    );
  }

  updateStatus<R extends ResourceName>(resource: R, object: ResourceTypes[R]): StoredResource<R> {
    clientArguments.updateStatus(resource, object);
    const request = toRequest('updateStatus', resource, object);
    return this.#relay({ ...request, subresource: 'status' }, () =>
      this.#server.updateStatus(resource, object),
    );
  }

  patch<R extends ResourceName>(
    resource: R,
    namespace: string,
    name: string,
    patch: Patch,
    subresource?: 'status' | 'scale',
  ): StoredResource<R> {
    clientArguments.patch(resource, namespace, name, patch, subresource);
    const request = { verb: 'patch', resource, namespace, name, subresource, body: patch } as const;
    return this.#relay(request, () =>
      this.#server.patch(resource, namespace, name, patch, subresource),
    );
  }

  delete(resource: ResourceName, namespace: string, name: string, options?: DeleteOptions): void {
    clientArguments.delete(resource, namespace, name, options);
    this.#relay({ verb: 'delete', resource, namespace, name, body: options }, () =>
      this.#server.delete(resource, namespace, name, options),
    );
  }

  bind(namespace: string, pod: string, node: string): void {
    clientArguments.bind(namespace, pod, node);
    const request = { verb: 'bind', resource: 'pods', namespace, name: pod, body: node } as const;
    this.#relay(request, () => this.#server.bind(namespace, pod, node));
  }
}

function toRequest<R extends ResourceName>(
  verb: WriteVerb,
  resource: R,
  object: ResourceTypes[R],
): ClientRequest {
  const { namespace, name } = object.metadata ?? {};
  return { verb, resource, namespace, name, body: object };
}
