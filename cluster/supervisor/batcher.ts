import type { WebCall } from '../kubernetes/live/exchange.ts';
import { flowControlTurn, newRequestsTurn } from './blamed-parts.ts';
import type { FailureIsolator } from './failure-isolator.ts';
import type { PendingRequest, RequestQueue } from './request-queue.ts';

// Up to `maxRequests` requests are sent in full. The rest are only announced, so that flow control
// decides their order instead of the supervisor.
const maxRequests = 64;
const maxAnnounced = 2048;

/** The work for one exchange, which is one round trip to the core. */
export interface Work {
  readonly waiting: readonly PendingRequest[];
  readonly announced?: readonly WebCall[];
  readonly turns: readonly string[];
  /**
   * A pseudo-component that gets a turn out of order, because requests are waiting for flow control
   * seats.
   */
  readonly extraTurn?: string;
}

/**
 * Splits work into exchanges: as much as possible at once, or one item at a time while a failure is
 * being isolated.
 */
export class Batcher {
  readonly #requests: RequestQueue;
  readonly #isolator: FailureIsolator;
  #lastWasTurn = false;
  #extraTurn: string | undefined;

  constructor(requests: RequestQueue, isolator: FailureIsolator) {
    this.#requests = requests;
    this.#isolator = isolator;
  }

  /** Returns the next batch, and removes its turns from `turnsLeft`. */
  next(turnsLeft: string[]): Work {
    const requests = this.#requests;
    if (!this.#isolator.isIsolating) {
      const waiting = requests.take(maxRequests);
      return { waiting, announced: requests.announce(maxAnnounced), turns: turnsLeft.splice(0) };
    }
    const extraTurn = this.#findExtraTurn();
    this.#extraTurn = extraTurn;
    if (extraTurn) {
      const announced = extraTurn === newRequestsTurn ? requests.announce(maxAnnounced) : [];
      return { waiting: [], announced, turns: [], extraTurn };
    }
    // Alternate between requests and turns, or busy clients would starve the components.
    this.#lastWasTurn = turnsLeft.length > 0 && (requests.isEmpty || !this.#lastWasTurn);
    return this.#lastWasTurn
      ? { waiting: [], turns: turnsLeft.splice(0, 1) }
      : { waiting: requests.take(1), turns: [] };
  }

  /**
   * Each pseudo-component gets at most one extra turn between two regular exchanges. If announcing
   * new requests crashed the core, they're sent one at a time for a while.
   */
  #findExtraTurn(): string | undefined {
    const { isHolding, isContended } = this.#requests;
    if (!this.#extraTurn && isContended && this.#isolator.allowed([newRequestsTurn]).length > 0)
      return newRequestsTurn;
    return isHolding && this.#extraTurn !== flowControlTurn ? flowControlTurn : undefined;
  }
}
