import type { Answer, Output, Request } from '../kubernetes/live/exchange.ts';
import { PieceQueue } from './piece-queue.ts';
import { type OpenStream, resumeRequest } from './stream-memory.ts';

/** A request without its number. */
export type NewRequest = Request extends infer R
  ? R extends Request
    ? Omit<R, 'id'>
    : never
  : never;

/** An answer, and more of it when it goes on. */
export interface StreamedAnswer {
  readonly answer: Answer;
  readonly pieces: AsyncIterableIterator<string>;
}

/** Somebody waits for the answer to a request. */
export interface Waiting {
  readonly request: Request;
  readonly settle: (answer: Answer) => void;
}

interface Reader extends OpenStream {
  readonly pieces: PieceQueue;
}

/** Requests that wait for the core, and clients that hear more of an answer. */
export class RequestQueue {
  readonly #onRequest: () => void;
  readonly #readers = new Map<number, Reader>();
  #waiting: Waiting[] = [];
  #last = 0;
  /** Why nobody gets an answer any more. */
  #closed: string | undefined;

  constructor(onRequest: () => void) {
    this.#onRequest = onRequest;
  }

  get isEmpty(): boolean {
    return this.#waiting.length === 0;
  }

  /** Settles when the core has answered. */
  ask(body: NewRequest): Promise<Answer> {
    return new Promise((settle) => {
      const request = { ...body, id: ++this.#last } as Request;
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
    const request = { ...body, id } as Request;
    this.#readers.set(id, { request, pieces, lastLine: '' });
    const answer = await this.ask(body);
    if (!goesOn(answer)) this.#finish(id);
    return { answer, pieces };
  }

  take(most: number): Waiting[] {
    return this.#waiting.splice(0, most);
  }

  /** The core was lost before it answered these. */
  giveBack(waiting: readonly Waiting[]): void {
    this.#waiting.unshift(...waiting);
  }

  deliver(
    waiting: readonly Waiting[],
    { answers, pieces }: Pick<Output, 'answers' | 'pieces'>,
  ): void {
    const byId = new Map(answers.map((answer) => [answer.id, answer]));
    for (const { request, settle } of waiting) settle(byId.get(request.id)!);
    for (const { id, text, ended } of pieces) {
      const reader = this.#readers.get(id);
      if (!reader) continue;
      if (text) reader.lastLine = text.trimEnd().split('\n').at(-1)!;
      reader.pieces.push(text);
      if (ended) this.#finish(id);
    }
  }

  /** Another core knows nothing of the streams of the last one: each begins again where it stood. */
  resumeStreams(): void {
    const waiting = [...this.#readers].map(([id, reader]): Waiting => {
      const settle = (answer: Answer) => goesOn(answer) || this.#finish(id);
      return { request: resumeRequest(reader), settle };
    });
    const asked = new Set(this.#waiting.map(({ request }) => request.id));
    this.giveBack(waiting.filter(({ request }) => !asked.has(request.id)));
  }

  /** Nothing will be answered any more. */
  close(why: string): void {
    this.#closed = why;
    for (const { request, settle } of this.take(Number.POSITIVE_INFINITY))
      settle({ id: request.id, failed: why });
    for (const id of this.#readers.keys()) this.#finish(id);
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

function goesOn(answer: Answer): boolean {
  if ('web' in answer) return answer.streams;
  return 'etcd' in answer && 'value' in answer.etcd;
}
