import type { RequestAttributes, User } from 'course/kit';
import { attributesOf } from '../apiserver/auth/request-attributes.ts';
import type { Dispatcher, Ticket } from '../apiserver/flow-control/dispatcher.ts';
import { answerText } from '../http/answers.ts';
import type { ApiFront } from '../http/api-front.ts';
import type { WebAnswer } from '../http/web-request.ts';
import type { CoreRequest, CoreResponse, WebCall } from './exchange.ts';

/** These take no seat. Upstream: kubernetes pkg/controlplane/apiserver/config.go, LongRunningFunc. */
const longRunning = ['attach', 'exec', 'log', 'portforward', 'proxy'];

/** A request that can run. */
interface Seat {
  /** Absent if its sender is unknown. */
  readonly caller?: RequestAttributes | undefined;
  /** Absent if flow control does not apply to it. */
  readonly ticket?: Ticket;
}

/**
 * Lets requests wait for a seat. It keeps only who asks for what: the daemon keeps the request, and sends it again when it is
 * seated. Seats become free at the end of an exchange, and those that have waited are called one by one. So in a flood, an
 * exchange runs one of its requests, and all others get in between.
 */
export class WaitingRoom {
  readonly #dispatcher: Dispatcher;
  readonly #front: ApiFront;
  /** These three go by the ids of requests. */
  readonly #waiting = new Set<number>();
  readonly #seats = new Map<number, Seat>();
  readonly #untold = new Set<number>();
  readonly #refusals: CoreResponse[] = [];
  readonly #ended: Ticket[] = [];
  /** By node. */
  readonly #renewals = new Map<string, 'waits' | 'seated'>();
  /** What waits for the next turn of flow control, so that an endless loop in it is blamed on nobody else. */
  readonly #postponed: (() => void)[] = [];
  #dispatches = true;

  constructor(dispatcher: Dispatcher, front: ApiFront) {
    this.#dispatcher = dispatcher;
    this.#front = front;
  }

  /** Begins an exchange, with these fields of the Input. The new requests join the queues. */
  enter(
    requests: readonly CoreRequest[],
    announced: readonly WebCall[],
    dispatches: boolean,
  ): void {
    this.#dispatches = dispatches;
    if (dispatches) for (const step of this.#postponed.splice(0)) step();
    const users = new Map<string, User>();
    for (const request of requests)
      if ('web' in request && !this.#seats.has(request.id))
        this.#enter(request, this.#front.identify(request.web, users));
    for (const request of announced) {
      const caller = this.#front.identify(request.web, users);
      this.#doInTurn(() => this.#enter(request, caller));
    }
  }

  /** Gives the answer to a request that has entered, or none if it has no seat. */
  serve(
    request: CoreRequest,
    answer: (caller?: RequestAttributes) => CoreResponse,
  ): CoreResponse[] {
    if (!('web' in request)) return [answer()];
    const seat = this.#seats.get(request.id);
    if (!seat) return [];
    this.#seats.delete(request.id);
    this.#untold.delete(request.id);
    if (seat.ticket) this.#ended.push(seat.ticket);
    const given = answer(seat.caller);
    if (!('web' in given)) return [given];
    const headers = { ...given.web.headers, ...seat.ticket?.placement.headers };
    return [{ ...given, web: { ...given.web, headers } }];
  }

  /** Whether a kubelet can renew its lease now. If not, the renewal waits like a request, and the kubelet asks again. */
  mayRenew(node: string): boolean {
    if (!this.#renewals.has(node)) {
      this.#renewals.set(node, 'waits');
      const hear: Ticket['onDecision'] = (ticket, retryAfter) => {
        if (retryAfter) return void this.#renewals.delete(node);
        this.#renewals.set(node, 'seated');
        this.#ended.push(ticket);
      };
      this.#doInTurn(() => this.#dispatcher.enter(describeRenewal(node), hear));
    }
    return this.#renewals.get(node) === 'seated' && this.#renewals.delete(node);
  }

  /** Ends an exchange. Gives the refusals, and the requests that have got a seat. */
  close(): { refusals: CoreResponse[]; seated: number[] } {
    if (this.#dispatches || this.#waiting.size === 0)
      while (this.#ended.length > 0) this.#dispatcher.leave(this.#ended.shift()!);
    const isLimited = (id: number) => this.#seats.get(id)?.ticket?.placement.isExempt === false;
    const untold = [...this.#untold];
    const next = untold.find(isLimited);
    const seated = untold.filter((id) => id === next || !isLimited(id));
    for (const id of seated) this.#untold.delete(id);
    return { refusals: this.#refusals.splice(0), seated };
  }

  #doInTurn(step: () => void): void {
    if (this.#dispatches) step();
    else this.#postponed.push(step);
  }

  #enter({ id, web, isResumed }: WebCall, caller: RequestAttributes | undefined): void {
    const seat = (given: Seat) => {
      this.#seats.set(id, given);
      this.#untold.add(id);
    };
    if (!caller || isResumed || longRunning.includes(caller.subresource))
      return void seat({ caller });
    const head = { ...web, body: '' };
    this.#waiting.add(id);
    this.#dispatcher.enter(caller, (ticket, retryAfter) => {
      this.#waiting.delete(id);
      if (!retryAfter) return seat({ caller, ticket });
      const refusal = refuse(ticket, retryAfter);
      this.#front.countRefusal(head, caller, refusal);
      this.#refusals.push({ id, web: refusal, streams: false });
    });
  }
}

function describeRenewal(node: string): RequestAttributes {
  const groups = ['system:nodes', 'system:authenticated'];
  const user = { name: `system:node:${node}`, uid: '', groups, extra: {} };
  const namespace = 'kube-node-lease';
  return attributesOf(user, { verb: 'update', resource: 'leases', namespace, name: node });
}

/** Upstream: apiserver pkg/server/filters/priority-and-fairness.go, tooManyRequests. */
function refuse({ placement }: Ticket, retryAfter: string): WebAnswer {
  const { status, headers, body } = answerText('Too many requests, please try again later.\n', 429);
  const more = { 'retry-after': retryAfter, 'x-content-type-options': 'nosniff' };
  return { status, body, headers: { ...headers, ...more, ...placement.headers } };
}
