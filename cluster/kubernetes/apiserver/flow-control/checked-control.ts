import type { FlowDecision, FlowLimits, FlowRequest } from 'course/kit';
import type { ClusterParts } from '../../parts.ts';

/** The exercise that decides which requests run. */
export type FlowPart = ClusterParts['apiserver/flow-control'];

/** A decision that makes sense. Without `retryAfter`, the request starts. */
export interface Verdict {
  readonly id: number;
  readonly retryAfter?: string;
}

/** One FlowControl of the part. A call throws if its decisions make no sense, and then the whole object is of no use. */
export class CheckedControl {
  readonly #control: InstanceType<FlowPart['FlowControl']>;
  readonly #seats: number;
  readonly #waiting = new Set<number>();
  readonly #running = new Set<number>();

  constructor({ FlowControl }: FlowPart, limits: FlowLimits) {
    this.#control = new FlowControl(copyLimits(limits));
    this.#seats = limits.seats;
  }

  arrive(request: FlowRequest, now: number): Verdict[] {
    this.#waiting.add(request.id);
    return this.#check('arrive', this.#control.arrive(request, now));
  }

  /** Does nothing for a request that an earlier FlowControl has started. */
  finish(id: number, now: number): Verdict[] {
    return this.#running.delete(id) ? this.#check('finish', this.#control.finish(id, now)) : [];
  }

  #check(method: string, decisions: readonly FlowDecision[]): Verdict[] {
    const fail = (what: string) => new Error(`FlowControl.${method} ${what}`);
    if (!Array.isArray(decisions))
      throw fail(`returned ${JSON.stringify(decisions)}, which isn't an array`);
    const verdicts = decisions.map((decision: FlowDecision): Verdict => {
      const id = decision?.id;
      if (!this.#waiting.delete(id))
        throw fail(`returned a decision for request ${id}, which isn't waiting`);
      if (decision.do === 'start') {
        this.#running.add(id);
        return { id };
      }
      const retryAfter = readRetryAfter(decision);
      if (retryAfter) return { id, retryAfter };
      throw fail(
        `returned neither a start nor a 429 with Retry-After: ${JSON.stringify(decision)}`,
      );
    });
    const free = this.#seats - this.#running.size;
    if (free < 0) throw fail(`let ${this.#running.size} requests run on ${this.#seats} seats`);
    if (free > 0 && this.#waiting.size > 0)
      throw fail('left a seat free while a request was waiting');
    return verdicts;
  }
}

function readRetryAfter(decision: FlowDecision): string | undefined {
  if (decision.do !== 'refuse' || decision.code !== 429) return undefined;
  const [, value] =
    Object.entries(decision.headers ?? {}).find(([name]) => /^retry-after$/i.test(name)) ?? [];
  return /^\d+$/.test(String(value)) ? String(value) : undefined;
}

/** The part can change what it is given. */
function copyLimits({ seats, levels }: FlowLimits): FlowLimits {
  return { seats, levels: levels.map((level) => ({ ...level })) };
}
