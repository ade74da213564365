import { ApiError, type Client, keyOf, type ResourceName } from 'course/kit';
import { type ClientRequest, RelayClient, type WriteVerb } from '#small-cluster';

/** One write that a controller asked for. */
export interface Write {
  readonly verb: WriteVerb;
  readonly resource: ResourceName;
  /** `default/web-x7k2p`; for a create with generateName and no answer, the namespace and that. */
  readonly key: string;
  /** What was handed in: the object, the patch, the delete options, the node. */
  readonly body: unknown;
  /** The code of the refusal; absent when it was done. */
  readonly refused?: number;
}

/** A refusal that is planned: the `nth` such write from now on, counted from 1, or every one. */
export interface PlannedFailure {
  readonly verb: WriteVerb;
  readonly resource: ResourceName;
  readonly error: ApiError;
  readonly nth?: number;
  /** True: the write is done all the same, and only its answer is lost. */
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

/** Writes down what is written through it, and refuses what a test has planned. Reads pass. */
export class RecordingClient {
  readonly writes: Write[] = [];
  readonly #server: Client;
  #plans: { plan: PlannedFailure; left: number }[] = [];

  constructor(server: Client) {
    this.#server = server;
  }

  plan(plan: PlannedFailure): void {
    this.#plans.push({ plan, left: plan.nth ?? 0 });
  }

  forgetPlans(): void {
    this.#plans = [];
  }

  /** The Client to hand to a controller. Its methods are its own, so that a suite can put others in their place. */
  client(): Client {
    const client = new RelayClient(this.#server, (request, carryOut) =>
      this.#follow(request, carryOut),
    );
    const own = methods.map((name) => [name, client[name].bind(client)]);
    return Object.fromEntries(own) as Client;
  }

  #follow<T>(request: ClientRequest, carryOut: () => T): T {
    const { verb, resource, body } = request;
    if (verb === 'get' || verb === 'list' || verb === 'watch') return carryOut();
    let key = keyAsked(request);
    try {
      const planned = this.#findPlan(verb, resource);
      if (planned && !planned.done) throw planned.error;
      const answer = carryOut();
      if (verb === 'create') key = keyOf(answer as object);
      if (planned) throw planned.error;
      this.writes.push({ verb, resource, key, body });
      return answer;
    } catch (error) {
      if (error instanceof ApiError)
        this.writes.push({ verb, resource, key, body, refused: error.code });
      throw error;
    }
  }

  /** The plan that is due with this write, and counts it for all. */
  #findPlan(verb: WriteVerb, resource: ResourceName): PlannedFailure | undefined {
    const fitting = this.#plans.filter(
      ({ plan }) => plan.verb === verb && plan.resource === resource,
    );
    for (const each of fitting) each.left -= 1;
    return fitting.find(({ plan, left }) => plan.nth === undefined || left === 0)?.plan;
  }
}

/** The key of the object that a write is about, as far as the request tells it. */
function keyAsked({ verb, namespace, name, body }: ClientRequest): string {
  if (verb !== 'create') return keyOf({ metadata: { namespace, name } });
  const { generateName = '' } = (body as { metadata?: { generateName?: string } }).metadata ?? {};
  return keyOf({ metadata: { namespace: namespace ?? 'default', name: name ?? generateName } });
}
