import { apiResources, type ResourceName } from 'course/kit';
import type { ClusterClient, Json } from '../../../client/cluster-client.ts';
import type { SimulatedBackend } from '../../../client/simulated-backend.ts';
import type { Interference } from '../../live/exchange.ts';
import type { TimedMachine } from './timed-machine.ts';

/** Identifies an object. */
export interface Named {
  readonly metadata: { readonly namespace?: string; readonly name: string };
}

/** An admin's session with a simulated cluster. It logs every change, so that a failure can list what led to it. */
export class Session {
  readonly log: string[] = [];
  readonly backend: SimulatedBackend<TimedMachine>;
  readonly #client: ClusterClient;
  readonly #startedAt: number;

  constructor(client: ClusterClient<SimulatedBackend<TimedMachine>>) {
    this.#client = client;
    this.backend = client.backend;
    this.#startedAt = client.backend.now;
  }

  note(action: string): void {
    const seconds = Math.round((this.backend.now - this.#startedAt) / 1000);
    this.log.push(`${String(seconds).padStart(5)}s ${action}`);
  }

  /** Runs every component once, then advances the clock. */
  async step(seconds: number): Promise<void> {
    await this.backend.exchange([], 'all');
    this.backend.skipTime(seconds);
  }

  /** Lists objects across all namespaces. */
  async list(resource: ResourceName): Promise<Json[]> {
    return (await this.#client.get(urlOf(resource))).items;
  }

  create(resource: ResourceName, object: Named & Json): Promise<void> {
    const { metadata, ...body } = object;
    const action = `create ${resource} ${nameOf(object)} ${JSON.stringify(body)}`;
    return this.#send(action, 'POST', urlOf(resource, metadata.namespace), object);
  }

  /** Sends a merge patch, or a JSON patch if `patch` is an array. */
  patch(resource: ResourceName, object: Named, patch: object): Promise<void> {
    const action = `patch ${resource} ${nameOf(object)} ${JSON.stringify(patch)}`;
    return this.#send(action, 'PATCH', objectUrl(resource, object), patch);
  }

  delete(resource: ResourceName, object: Named, options: object = {}): Promise<void> {
    const action = `delete ${resource} ${nameOf(object)} ${JSON.stringify(options)}`;
    return this.#send(action, 'DELETE', objectUrl(resource, object), options);
  }

  evict(pod: Named): Promise<void> {
    const { namespace, name } = pod.metadata;
    const eviction = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { namespace, name } };
    return this.#send(
      `evict ${nameOf(pod)}`,
      'POST',
      `${objectUrl('pods', pod)}/eviction`,
      eviction,
    );
  }

  async interfere(action: Interference): Promise<void> {
    this.note(Object.values(action).join(' '));
    await this.backend.callCore({ deed: action }, 'done');
  }

  /** A random request may hit a quota, a budget, or a name that is missing or taken. Any other error fails the test. */
  async #send(action: string, method: string, url: string, body: object): Promise<void> {
    const options = Array.isArray(body) ? { contentType: 'application/json-patch+json' } : {};
    const { status, text } = await this.#client.send(method, url, { body, ...options });
    this.note(status < 300 ? action : `(rejected with ${status}) ${action}`);
    if (status >= 300 && ![403, 404, 409, 429].includes(status)) throw new Error(text);
  }
}

/** Returns `namespace/name`, or only the name of a cluster-scoped object. */
export function nameOf({ metadata: { namespace, name } }: Named): string {
  return namespace ? `${namespace}/${name}` : name;
}

function urlOf(resource: ResourceName, namespace?: string): string {
  const { group, version } = apiResources[resource];
  const root = group ? `/apis/${group}/${version}` : `/api/${version}`;
  return `${root}${namespace ? `/namespaces/${namespace}` : ''}/${resource}`;
}

function objectUrl(resource: ResourceName, { metadata }: Named): string {
  return `${urlOf(resource, metadata.namespace)}/${metadata.name}`;
}
