import {
  apiResources,
  type Client,
  type KubernetesObject,
  keyOf,
  type ResourceName,
} from 'course/kit';
import { findObject } from './find-object.ts';
import { type ClientRequest, RelayClient, type WriteVerb } from './relay-client.ts';

/** A successful write that changed something. */
export interface Write {
  /** The client that sent it, such as `scheduler` or `node-1`. */
  readonly by: string;
  readonly verb: WriteVerb;
  readonly resource: ResourceName;
  readonly key: string;
  /** Absent for a new object. */
  readonly before?: KubernetesObject;
  /** Absent if the object was removed. */
  readonly after?: KubernetesObject;
  /** The revision at which it was stored. */
  readonly revision: number;
}

/** Records the writes made through its clients, in order, along with who made them. */
export class WriteLog {
  readonly #server: Client;
  readonly #revision: () => number;
  readonly #writes: Write[] = [];

  /**
   * `server` must not require authentication or authorization. `revision` returns the revision of
   * the latest write, including deletions.
   */
  constructor(server: Client, revision: () => number) {
    this.#server = server;
    this.#revision = revision;
  }

  /** Returns a client whose writes are attributed to `by`. */
  clientOf(by: string): Client {
    return new RelayClient(this.#server, (request, execute) => this.record(by, request, execute));
  }

  /** Executes a request, and records it if it changed something. */
  record<T>(by: string, request: ClientRequest, execute: () => T): T {
    const { verb, resource } = request;
    if (verb === 'get' || verb === 'list' || verb === 'watch') return execute();
    const before = verb === 'create' ? undefined : this.#read(request);
    const response = execute();
    const after = isObject(response) ? response : this.#read(request);
    if (before && before.metadata?.resourceVersion === after?.metadata?.resourceVersion)
      return response;
    const change = { ...(before && { before }), ...(after && { after }) };
    const key = keyOf(after ?? before ?? {});
    const revision = after ? Number(after.metadata?.resourceVersion) : this.#revision();
    this.#writes.push({ by, verb, resource, key, ...change, revision });
    return response;
  }

  /** Returns the writes since the last call. */
  takeWrites(): Write[] {
    return this.#writes.splice(0);
  }

  #read({ resource, namespace = 'default', name = '' }: ClientRequest) {
    const scope = apiResources[resource]?.namespaced === false ? '' : namespace;
    return findObject(this.#server, resource, scope, name);
  }
}

function isObject(response: unknown): response is KubernetesObject {
  return typeof response === 'object' && response !== null;
}
