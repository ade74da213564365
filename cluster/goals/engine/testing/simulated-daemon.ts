import type { SimulatedBackend } from '../../../client/simulated-backend.ts';
import type {
  ExternalCall,
  ExternalResponse,
} from '../../../kubernetes/apiserver/admission/external-calls.ts';
import type { CoreOutput, CoreResponse } from '../../../kubernetes/live/exchange.ts';
import type { GoalRequest } from '../goal-cluster.ts';
import type { GoalTestMachine } from './goal-test-machine.ts';

/** Far above the ids that the backend assigns. */
const firstId = 1e9;

interface PendingRequest {
  readonly request: GoalRequest & { readonly id: number };
  readonly resolve: (response: CoreResponse) => void;
}

/**
 * Does the daemon's work for a simulated cluster: it holds a request until it has a flow control
 * seat, and calls webhooks. Every webhook acts like agnhost's, which rejects one label.
 */
export class SimulatedDaemon {
  readonly #pending = new Map<number, PendingRequest>();
  #lastId = firstId;

  constructor(readonly backend: SimulatedBackend<GoalTestMachine>) {}

  /** A request that has to wait for a seat only resolves after later turns. */
  async send(
    request: GoalRequest,
    externalResponses: readonly ExternalResponse[] = [],
  ): Promise<CoreResponse> {
    const response = await new Promise<CoreResponse>((resolve, reject) => {
      const sent = {
        ...request,
        ...('web' in request && { externalResponses }),
        id: ++this.#lastId,
      };
      this.#pending.set(sent.id, { request: sent, resolve });
      this.backend
        .exchange([sent], [])
        .then((output) => this.#handle(output))
        .catch(reject);
    });
    if (!('awaits' in response)) return response;
    const responses = await Promise.all(response.awaits.map((call) => this.#callWebhook(call)));
    return this.send(request, [...externalResponses, ...responses]);
  }

  /** Gives every component a turn. */
  async turn(): Promise<void> {
    await this.#handle(await this.backend.exchange([], 'all'));
  }

  /** Returns whether a connection to this Service address would reach a server. */
  async isServed(address: string, port: number): Promise<boolean> {
    const response = await this.send({ dial: { address, port } });
    if (!('dial' in response) || typeof response.dial === 'string') return false;
    const destination = response.dial;
    return Object.values(this.backend.machines).some((machine) =>
      machine.isListening(destination.address, destination.port),
    );
  }

  async #handle({ responses, seated = [], calls = [] }: CoreOutput): Promise<void> {
    for (const response of responses) {
      this.#pending.get(response.id)?.resolve(response);
      this.#pending.delete(response.id);
    }
    const next = [
      ...seated.flatMap((id) => this.#pending.get(id)?.request ?? []),
      ...(await Promise.all(
        calls.map(async (call) => ({ externalResponse: await this.#callWebhook(call) })),
      )),
    ];
    if (next.length > 0) await this.#handle(await this.backend.exchange(next, []));
  }

  async #callWebhook({
    key,
    uid,
    identity,
    service,
    body,
  }: ExternalCall): Promise<ExternalResponse> {
    if (!service || !(await this.isServed(service.address, service.port)))
      return { key, uid, identity, failed: 'no endpoints available' };
    const { request, ...type } = JSON.parse(body);
    const allowed = request.object?.metadata?.labels?.['webhook-e2e-test'] !== 'webhook-disallow';
    return { key, uid, identity, body: JSON.stringify({ ...type, response: { uid, allowed } }) };
  }
}
