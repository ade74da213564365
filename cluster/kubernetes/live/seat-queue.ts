import type { Clock, RequestAttributes, User } from 'course/kit';
import { getRequestAttributes } from '../apiserver/auth/request-attributes.ts';
import type { Dispatcher, Ticket } from '../apiserver/flow-control/dispatcher.ts';
import type { ApiFrontend } from '../http/api-frontend.ts';
import { textResponse } from '../http/responses.ts';
import type { WebResponse } from '../http/web-request.ts';
import type { CoreRequest, CoreResponse, WebCall } from './exchange.ts';

/**
 * Long-running subresources don't take a seat.
 * Upstream: kubernetes pkg/controlplane/apiserver/config.go, LongRunningFunc.
 */
const longRunning = ['attach', 'exec', 'log', 'portforward', 'proxy'];

/** Permission for a request to run. */
interface Seat {
  /** Absent if the request couldn't be authenticated. */
  readonly caller?: RequestAttributes | undefined;
  /** Absent if flow control doesn't apply to the request. */
  readonly ticket?: Ticket;
}

/**
 * Queues requests until API Priority and Fairness gives them a seat (a concurrency slot). Requests
 * arrive from the daemon in batches called exchanges. Only a request's attributes are stored here:
 * the daemon holds the request and resends it once it's reported as seated.
 * Seats are released at the end of an exchange, and only one queued request is reported at a time.
 * During a flood, each exchange therefore runs just one of the flood's requests, which lets other
 * clients in.
 */
export class SeatQueue {
  /**
   * If finite, a request keeps its seat for as long as sending its response would take at this
   * rate. That lets a goal fill the seats without keeping the CPU busy.
   */
  bytesPerSecond = Number.POSITIVE_INFINITY;
  readonly #clock: Clock;
  readonly #dispatcher: Dispatcher;
  readonly #front: ApiFrontend;
  /**
   * By request id: the requests without a seat, those with one, and the seated ones that the daemon
   * hasn't been told about.
   */
  readonly #waiting = new Set<number>();
  readonly #seats = new Map<number, Seat>();
  readonly #unreported = new Set<number>();
  readonly #rejections: CoreResponse[] = [];
  readonly #finished: Ticket[] = [];
  /** Requests that have been served, with the time at which they release their seats. */
  readonly #sending = new Map<Ticket, number>();
  /** Pending lease renewals, by node. */
  readonly #renewals = new Map<string, 'waits' | 'seated'>();
  /**
   * Work deferred to flow control's next turn, so that an infinite loop there isn't blamed on
   * another component.
   */
  readonly #postponed: (() => void)[] = [];
  #dispatches = true;

  constructor(dispatcher: Dispatcher, front: ApiFrontend, clock: Clock) {
    this.#clock = clock;
    this.#dispatcher = dispatcher;
    this.#front = front;
  }

  /**
   * Starts an exchange by enqueuing its new requests. `announced` requests have no body yet and
   * only join the queue. If `dispatches` is false, they and lease renewals are postponed until an
   * exchange in which it's true.
   */
  beginExchange(
    requests: readonly CoreRequest[],
    announced: readonly WebCall[],
    dispatches: boolean,
  ): void {
    this.#dispatches = dispatches;
    if (dispatches) {
      for (const step of this.#postponed.splice(0)) step();
    }
    const users = new Map<string, User>();
    for (const request of requests) {
      if ('web' in request && !this.#seats.has(request.id))
        this.#enqueue(request, this.#front.identify(request.web, users));
    }
    for (const request of announced) {
      const caller = this.#front.identify(request.web, users);
      this.#runOrPostpone(() => this.#enqueue(request, caller));
    }
  }

  /**
   * Handles a request if it has a seat. Returns its response, or an empty array if it has to wait.
   */
  serve(
    request: CoreRequest,
    handle: (caller?: RequestAttributes) => CoreResponse,
  ): CoreResponse[] {
    if (!('web' in request)) return [handle()];
    const seat = this.#seats.get(request.id);
    if (!seat) return [];
    this.#seats.delete(request.id);
    this.#unreported.delete(request.id);
    const response = handle(seat.caller);
    if (seat.ticket) this.#finish(seat.ticket, 'web' in response ? response.web.body.length : 0);
    if (!('web' in response)) return [response];
    const headers = { ...response.web.headers, ...seat.ticket?.placement.headers };
    return [{ ...response, web: { ...response.web, headers } }];
  }

  /**
   * Returns whether a kubelet may renew its lease now. If not, the renewal is queued like any
   * request, and the kubelet retries.
   */
  mayRenew(node: string): boolean {
    if (!this.#renewals.has(node)) {
      this.#renewals.set(node, 'waits');
      const onDecision: Ticket['onDecision'] = (ticket, retryAfter) => {
        if (retryAfter) return void this.#renewals.delete(node);
        this.#renewals.set(node, 'seated');
        this.#finished.push(ticket);
      };
      this.#runOrPostpone(() => this.#dispatcher.enter(getRenewalAttributes(node), onDecision));
    }
    return this.#renewals.get(node) === 'seated' && this.#renewals.delete(node);
  }

  /** Ends an exchange. Returns the rejections and the ids of the newly seated requests. */
  endExchange(): { rejections: CoreResponse[]; seated: number[] } {
    for (const [ticket, releaseAt] of this.#sending) {
      if (releaseAt <= this.#clock.now() && this.#sending.delete(ticket))
        this.#finished.push(ticket);
    }
    if (this.#dispatches || this.#waiting.size === 0) {
      while (this.#finished.length > 0) this.#dispatcher.leave(this.#finished.shift()!);
    }
    const isLimited = (id: number) => this.#seats.get(id)?.ticket?.placement.isExempt === false;
    const unreported = [...this.#unreported];
    const next = unreported.find(isLimited);
    const seated = unreported.filter((id) => id === next || !isLimited(id));
    for (const id of seated) this.#unreported.delete(id);
    return { rejections: this.#rejections.splice(0), seated };
  }

  #finish(ticket: Ticket, responseBytes: number): void {
    const ms = ticket.placement.isExempt ? 0 : (1000 * responseBytes) / this.bytesPerSecond;
    if (ms > 0) this.#sending.set(ticket, this.#clock.now() + ms);
    else this.#finished.push(ticket);
  }

  #runOrPostpone(step: () => void): void {
    if (this.#dispatches) step();
    else this.#postponed.push(step);
  }

  #enqueue({ id, web, isResumed }: WebCall, caller: RequestAttributes | undefined): void {
    const grantSeat = (granted: Seat) => {
      this.#seats.set(id, granted);
      this.#unreported.add(id);
    };
    if (!caller || isResumed || longRunning.includes(caller.subresource))
      return void grantSeat({ caller });
    const withoutBody = { ...web, body: '' };
    this.#waiting.add(id);
    this.#dispatcher.enter(caller, (ticket, retryAfter) => {
      this.#waiting.delete(id);
      if (!retryAfter) return grantSeat({ caller, ticket });
      const rejection = tooManyRequests(ticket, retryAfter);
      this.#front.recordRejection(withoutBody, caller, rejection);
      this.#rejections.push({ id, web: rejection, streams: false });
    });
  }
}

function getRenewalAttributes(node: string): RequestAttributes {
  const groups = ['system:nodes', 'system:authenticated'];
  const user = { name: `system:node:${node}`, uid: '', groups, extra: {} };
  const namespace = 'kube-node-lease';
  return getRequestAttributes(user, { verb: 'update', resource: 'leases', namespace, name: node });
}

/** Upstream: apiserver pkg/server/filters/priority-and-fairness.go, tooManyRequests. */
function tooManyRequests({ placement }: Ticket, retryAfter: string): WebResponse {
  const { status, headers, body } = textResponse(
    'Too many requests, please try again later.\n',
    429,
  );
  const extraHeaders = { 'retry-after': retryAfter, 'x-content-type-options': 'nosniff' };
  return { status, body, headers: { ...headers, ...extraHeaders, ...placement.headers } };
}
