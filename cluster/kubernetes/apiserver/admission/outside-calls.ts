import {
  ApiError,
  type Clock,
  NoAnswerError,
  type ObjectMeta,
  type Unstructured,
} from 'course/kit';

/** What a new object gets by chance and by the clock. */
type Identity = Pick<ObjectMeta, 'uid' | 'name' | 'creationTimestamp'>;

/** A question to a program outside of the cluster's process, which has no sockets. */
export interface OutsideCall {
  /** The same for the same question: by it, the answer is found when the request is carried out again. */
  readonly key: string;
  /** What the answer must repeat. */
  readonly uid: string;
  readonly url: string;
  /** Where a Service is to be reached; absent: where the URL says. */
  readonly service?: { readonly address: string; readonly port: number };
  /** The certificate that vouches for the program, as PEM text; absent: those that this computer trusts. */
  readonly authority?: string;
  readonly body: string;
  readonly timeoutMs: number;
  /** That of the object which the request creates. It comes back with the answer. */
  readonly identity?: Identity | undefined;
}

/** What came of it: a body, or why there is none. */
export type OutsideAnswer = Pick<OutsideCall, 'key' | 'uid' | 'identity'> & {
  /** How long it took. */
  readonly seconds?: number;
} & ({ readonly body: string } | { readonly failed: string });

/** So long an answer serves the components of the cluster, which ask again by themselves. */
const keptMs = 10_000;

const notYet = "a webhook hasn't responded yet";

/** True for the message of a refusal that only means: ask again in a moment. */
export function isOnlyEarly(message: string): boolean {
  return message.includes(notYet);
}

/**
 * Lets a request wait for answers from outside, while others go on. Nothing stands still for it: the request ends without a
 * write, and is carried out anew when the answer is there.
 */
export class OutsideCalls {
  readonly #clock: Clock;
  /** Answers for the request that is carried out. Absent: a component asks, and has no way to wait. */
  #heard: readonly OutsideAnswer[] | undefined;
  readonly #awaited = new Map<string, OutsideCall>();
  #identity: Identity | undefined;
  /** Those for components. */
  readonly #kept = new Map<string, { readonly answer: OutsideAnswer; readonly until: number }>();
  readonly #ordered = new Map<string, OutsideCall>();
  /** Until when an answer can come to what components have asked. */
  readonly #pending = new Map<string, number>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Carries a request out with the answers that it has. Gives what it still has to wait for, all of which can be asked at once. */
  follow<T>(
    heard: readonly OutsideAnswer[],
    carryOut: () => T,
  ): { answer: T; awaited: OutsideCall[] } {
    this.#heard = heard;
    try {
      const answer = carryOut();
      return { answer, awaited: [...this.#awaited.values()] };
    } finally {
      this.#heard = undefined;
      this.#identity = undefined;
      this.#awaited.clear();
    }
  }

  /** Whether the request that is carried out has to wait, and will come again. */
  get isAwaited(): boolean {
    return this.#awaited.size > 0;
  }

  /** A new object with the uid, name and time that it had when its request was carried out before. So webhooks see what is stored. */
  keepIdentity(object: Unstructured): Unstructured {
    if (!this.#heard) return object;
    const { uid, name, creationTimestamp } = object.metadata ?? {};
    const known = this.#heard.find(({ identity }) => identity)?.identity;
    this.#identity = known ?? ({ uid, name, creationTimestamp } as Identity);
    return known ? { ...object, metadata: { ...object.metadata, ...known } } : object;
  }

  /** The answer to a call. Throws NoAnswerError if there will be none, and ApiError 504 if it is not there yet. */
  ask(
    call: OutsideCall,
    hear?: (answer: OutsideAnswer) => void,
  ): { readonly uid: string; readonly body: string } {
    const answer = this.#heard
      ? this.#heard.find(({ key }) => key === call.key)
      : this.#findKept(call.key);
    if (!answer) {
      if (this.#heard) this.#awaited.set(call.key, { ...call, identity: this.#identity });
      else this.#order(call);
      throw new ApiError({ code: 504, reason: 'Timeout', message: notYet });
    }
    hear?.(answer);
    if ('failed' in answer) throw new NoAnswerError(answer.failed);
    return answer;
  }

  /** What components have to know, and nobody has asked yet. */
  takeOrdered(): OutsideCall[] {
    const calls = [...this.#ordered.values()];
    this.#ordered.clear();
    return calls;
  }

  /** The answer to what `takeOrdered` gave. */
  keep(answer: OutsideAnswer): void {
    this.#pending.delete(answer.key);
    this.#kept.set(answer.key, { answer, until: this.#clock.now() + keptMs });
  }

  /** A component tries again and again while the answer is on its way. */
  #order(call: OutsideCall): void {
    const now = this.#clock.now();
    if ((this.#pending.get(call.key) ?? 0) > now) return;
    this.#pending.set(call.key, now + call.timeoutMs + 1000);
    this.#ordered.set(call.key, call);
  }

  #findKept(key: string): OutsideAnswer | undefined {
    const now = this.#clock.now();
    for (const [each, { until }] of this.#kept) if (until < now) this.#kept.delete(each);
    return this.#kept.get(key)?.answer;
  }
}
