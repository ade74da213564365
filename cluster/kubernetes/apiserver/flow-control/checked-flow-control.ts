import type { FlowDecision, FlowLimits, FlowRequest } from 'course/kit';
import type { ClusterParts } from '../../parts.ts';

/** The module from the flow control exercise, which decides which requests run. */
export type FlowControlPart = ClusterParts['apiserver/flow-control'];

/** A validated decision. The request is rejected if `retryAfter` is set, and starts otherwise. */
export interface CheckedDecision {
  readonly id: number;
  readonly retryAfter?: string;
}

/**
 * Wraps the exercise's FlowControl, which may be learner code, and validates its decisions. A call
 * throws on an invalid decision, after which the instance must be discarded.
 */
export class CheckedFlowControl {
  readonly #control: InstanceType<FlowControlPart['FlowControl']>;
  readonly #seats: number;
  readonly #waiting = new Set<number>();
  readonly #running = new Set<number>();

  constructor({ FlowControl }: FlowControlPart, limits: FlowLimits) {
    this.#control = new FlowControl(copyLimits(limits));
    this.#seats = limits.seats;
  }

  arrive(request: FlowRequest, now: number): CheckedDecision[] {
    this.#waiting.add(request.id);
    return this.#validate('arrive', this.#control.arrive(request, now));
  }

  /** Frees a request's seat. Ignores requests that were started by a previous FlowControl. */
  finish(id: number, now: number): CheckedDecision[] {
    return this.#running.delete(id) ? this.#validate('finish', this.#control.finish(id, now)) : [];
  }

  #validate(method: string, decisions: readonly FlowDecision[]): CheckedDecision[] {
    const createError = (problem: string) => new Error(`FlowControl.${method} ${problem}`);
    if (!Array.isArray(decisions))
      throw createError(`returned ${JSON.stringify(decisions)}, which isn't an array`);
    const checked = decisions.map((decision: FlowDecision): CheckedDecision => {
      const id = decision?.id;
      if (!this.#waiting.delete(id))
        throw createError(`returned a decision for request ${id}, which isn't waiting`);
      if (decision.do === 'start') {
        this.#running.add(id);
        return { id };
      }
      const retryAfter = parseRetryAfter(decision);
      if (retryAfter) return { id, retryAfter };
      throw createError(
        `returned neither a start nor a 429 with Retry-After: ${JSON.stringify(decision)}`,
      );
    });
    const freeSeats = this.#seats - this.#running.size;
    if (freeSeats < 0)
      throw createError(`let ${this.#running.size} requests run on ${this.#seats} seats`);
    if (freeSeats > 0 && this.#waiting.size > 0)
      throw createError('left a seat free while a request was waiting');
    return checked;
  }
}

function parseRetryAfter(decision: FlowDecision): string | undefined {
  if (decision.do !== 'refuse' || decision.code !== 429) return undefined;
  const [, value] =
    Object.entries(decision.headers ?? {}).find(([name]) => /^retry-after$/i.test(name)) ?? [];
  return /^\d+$/.test(String(value)) ? String(value) : undefined;
}

/** Copies the limits, because learner code may mutate its arguments. */
function copyLimits({ seats, levels }: FlowLimits): FlowLimits {
  return { seats, levels: levels.map((level) => ({ ...level })) };
}
