import { ApiError, type Client, keyOf, type ResourceName } from 'course/kit';
import { type ClientRequest, RelayClient, type WriteVerb } from '#small-cluster';

/** A write that a controller attempted. */
export interface Write {
  readonly verb: WriteVerb;
  readonly resource: ResourceName;
  /**
   * For example `default/web-x7k2p`. If a create with generateName fails, the prefix is used as the
   * name.
   */
  readonly key: string;
  /** The request's payload: the object, patch, delete options or node. */
  readonly body: unknown;
  /** The HTTP status code if the write was rejected. Absent if it succeeded. */
  readonly refused?: number;
}

/**
 * An injected failure for the `nth` matching write from now on (counting from 1), or for every one.
 */
export interface PlannedFailure {
  readonly verb: WriteVerb;
  readonly resource: ResourceName;
  readonly error: ApiError;
  readonly nth?: number;
  /** If true, the write is still applied and only its response is lost. */
  readonly done?: boolean;
}

const methods = [
  'get',
  'list',
  'watch',
  'create',
  'update',
  'updateStatus',
  'patch',
  'delete',
  'bind',
] as const satisfies readonly (keyof Client)[];

/**
 * Records the writes made through it and injects the failures that a test has planned. Reads pass
 * through.
 */
export class RecordingClient {
  readonly writes: Write[] = [];
  readonly #server: Client;
  #plans: { plan: PlannedFailure; remaining: number }[] = [];

  constructor(server: Client) {
    this.#server = server;
  }

  plan(plan: PlannedFailure): void {
    this.#plans.push({ plan, remaining: plan.nth ?? 0 });
  }

  clearPlans(): void {
    this.#plans = [];
  }

  /**
   * Returns the Client to pass to a controller. Its methods are own properties, so a suite can
   * override them.
   */
  client(): Client {
    const client = new RelayClient(this.#server, (request, execute) =>
      this.#intercept(request, execute),
    );
    const boundMethods = methods.map((name) => [name, client[name].bind(client)]);
    return Object.fromEntries(boundMethods) as Client;
  }

  #intercept<T>(request: ClientRequest, execute: () => T): T {
    const { verb, resource, body } = request;
    if (verb === 'get' || verb === 'list' || verb === 'watch') return execute();
    let key = getRequestedKey(request);
    try {
      const planned = this.#findPlan(verb, resource);
      if (planned && !planned.done) throw planned.error;
      const response = execute();
      if (verb === 'create') key = keyOf(response as object);
      if (planned) throw planned.error;
      this.writes.push({ verb, resource, key, body });
      return response;
    } catch (error) {
      if (error instanceof ApiError)
        this.writes.push({ verb, resource, key, body, refused: error.code });
      throw error;
    }
  }

  /** Counts this write against every matching plan and returns the one that is due, if any. */
  #findPlan(verb: WriteVerb, resource: ResourceName): PlannedFailure | undefined {
    const matching = this.#plans.filter(
      ({ plan }) => plan.verb === verb && plan.resource === resource,
    );
    for (const entry of matching) entry.remaining -= 1;
    return matching.find(({ plan, remaining }) => plan.nth === undefined || remaining === 0)?.plan;
  }
}

/** Returns the key of the write's target, as far as it is known from the request. */
function getRequestedKey({ verb, namespace, name, body }: ClientRequest): string {
  if (verb !== 'create') return keyOf({ metadata: { namespace, name } });
  const { generateName = '' } = (body as { metadata?: { generateName?: string } }).metadata ?? {};
  return keyOf({ metadata: { namespace: namespace ?? 'default', name: name ?? generateName } });
}
