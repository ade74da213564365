import type {
  CoreOutput,
  CoreRequest,
  CoreResponse,
  WebCall,
} from '../kubernetes/live/exchange.ts';
import { PieceQueue } from './piece-queue.ts';
import { type OpenStream, resumeRequest } from './stream-memory.ts';

/** A request without its number. */
export type NewRequest = CoreRequest extends infer R
  ? R extends CoreRequest
    ? Omit<R, 'id'>
    : never
  : never;

/** An answer, and more of it when it goes on. */
export interface StreamedAnswer {
  readonly answer: CoreResponse;
  readonly pieces: AsyncIterableIterator<string>;
}

/** Somebody waits for the answer to a request. */
export interface Waiting {
  readonly request: CoreRequest;
  readonly settle: (answer: CoreResponse) => void;
  /** Flow control has given it a seat. */
  readonly isSeated?: boolean;
}

interface Reader extends OpenStream {
  readonly pieces: PieceQueue;
}

/** Requests that wait for the core, and clients that hear more of an answer. */
export class RequestQueue {
  readonly #onRequest: () => void;
  readonly #readers = new Map<number, Reader>();
  /** Those that are still to be sent. */
  #waiting: Waiting[] = [];
  /** Those that wait for a seat, by their ids. */
  readonly #held = new Map<number, Waiting>();
  #last = 0;
  /** Why nobody gets an answer any more. */
  #closed: string | undefined;

  constructor(onRequest: () => void) {
    this.#onRequest = onRequest;
  }

  get isEmpty(): boolean {
    return this.#waiting.length === 0 && !this.isHolding;
  }

  /** Whether requests wait for a seat. */
  get isHolding(): boolean {
    return this.#held.size > 0;
  }

  /** Whether a new request has to share the seats with another one. */
  get isCrowded(): boolean {
    return this.#waiting.filter(isNew).length > (this.isHolding ? 0 : 1);
  }

  /** Settles when the core has answered. */
  ask(body: NewRequest): Promise<CoreResponse> {
    return new Promise((settle) => {
      const request = { ...body, id: ++this.#last } as CoreRequest;
      if (this.#closed !== undefined) return settle({ id: request.id, failed: this.#closed });
      this.#waiting.push({ request, settle });
      this.#onRequest();
    });
  }

  /** The same for an answer that can go on. */
  async askStream(body: NewRequest): Promise<StreamedAnswer> {
    const pieces = new PieceQueue(() => this.#leave(id));
    // The pieces can come together with the answer.
    const id = this.#last + 1;
    const request = { ...body, id } as CoreRequest;
    this.#readers.set(id, { request, pieces, lastLine: '' });
    const answer = await this.ask(body);
    if (!goesOn(answer)) this.#finish(id);
    return { answer, pieces };
  }

  take(most: number): Waiting[] {
    return this.#waiting.splice(0, most);
  }

  /** Gives new requests to the apiserver without their bodies. From now on they wait for a seat. */
  announce(most: number): WebCall[] {
    const chosen = this.#waiting.filter(isNew).slice(0, most);
    for (const each of chosen) this.#held.set(each.request.id, each);
    this.#waiting = this.#waiting.filter(({ request }) => !this.#held.has(request.id));
    return chosen.map(({ request }) => {
      const { externalResponses: _, web, ...rest } = request as WebCall;
      return { ...rest, web: { ...web, body: '' } };
    });
  }

  /** The core was lost before it answered these. */
  giveBack(waiting: readonly Waiting[]): void {
    this.#waiting.unshift(...waiting);
  }

  deliver(
    waiting: readonly Waiting[],
    { responses, seated = [], chunks }: Pick<CoreOutput, 'responses' | 'seated' | 'chunks'>,
  ): void {
    for (const each of waiting) this.#held.set(each.request.id, each);
    for (const answer of responses) this.#release(answer.id).settle(answer);
    // They pass only new requests, which would keep the seats from becoming free and are soon announced. So nobody starves.
    const called = seated.map((id) => ({ ...this.#release(id), isSeated: true }));
    this.#waiting.splice(this.#waiting.findLastIndex((each) => !isNew(each)) + 1, 0, ...called);
    for (const { id, text, ended } of chunks) {
      const reader = this.#readers.get(id);
      if (!reader) continue;
      if (text) reader.lastLine = text.trimEnd().split('\n').at(-1)!;
      reader.pieces.push(text);
      if (ended) this.#finish(id);
    }
  }

  /** Another core knows nothing of the last one: requests ask for a seat again, and each stream begins again where it stood. */
  resume(): void {
    this.#waiting = this.#takeAll().map(({ request, settle }) => ({ request, settle }));
    const waiting = [...this.#readers].map(([id, reader]): Waiting => {
      const settle = (answer: CoreResponse) => goesOn(answer) || this.#finish(id);
      const request = resumeRequest(reader);
      return { request: 'web' in request ? { ...request, isResumed: true } : request, settle };
    });
    const asked = new Set(this.#waiting.map(({ request }) => request.id));
    this.giveBack(waiting.filter(({ request }) => !asked.has(request.id)));
  }

  /** Nothing will be answered any more. */
  close(why: string): void {
    this.#closed = why;
    for (const { request, settle } of this.#takeAll()) settle({ id: request.id, failed: why });
    for (const id of this.#readers.keys()) this.#finish(id);
  }

  /** In the order in which they came. */
  #takeAll(): Waiting[] {
    for (const each of this.#waiting.splice(0)) this.#held.set(each.request.id, each);
    const all = [...this.#held.values()];
    this.#held.clear();
    return all.sort((one, other) => one.request.id - other.request.id);
  }

  #release(id: number): Waiting {
    const waiting = this.#held.get(id)!;
    this.#held.delete(id);
    return waiting;
  }

  #finish(id: number): void {
    this.#readers.get(id)?.pieces.end();
    this.#readers.delete(id);
  }

  #leave(id: number): void {
    this.#readers.delete(id);
    void this.ask({ hangUp: id });
  }
}

function isNew({ request, isSeated }: Waiting): boolean {
  return 'web' in request && !isSeated;
}

function goesOn(answer: CoreResponse): boolean {
  if ('web' in answer) return answer.streams;
  return 'etcd' in answer && 'value' in answer.etcd;
}
