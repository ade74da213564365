import { ApiError, type Watch, type WatchEvent } from 'course/kit';
import type { ApiCall } from '../api-call.ts';
import { readNumber } from '../options/read-number.ts';
import type { AnswerStream, WebAnswer } from '../web-request.ts';
import { beginWatch } from './begin-watch.ts';
import type { Form } from './forms.ts';
import { presentBookmark, presentObject, readForm } from './present.ts';

/** How long a watch lasts when the client does not say: the shortest time of the real one, which draws lots. */
const defaultSeconds = 1800;

/** Bookmarks tell how far a quiet watch is. Once a minute is enough. */
const bookmarkMs = 60_000;

/** `GET` with `watch=true`: one event a line, as it happens. */
export function watchObjects(call: ApiCall): WebAnswer {
  const { query, info, registry, door } = call;
  const form = readForm(call);
  const seconds = Math.max(0, readNumber(query, 'timeoutSeconds') ?? 0) || defaultSeconds;
  const { first, rest } = beginWatch(call);
  const watch = registry.watch(info.namespace, rest);
  const end = door.clock.now() + seconds * 1000;
  const stream = new EventStream(call, { form, first, watch, end });
  return { status: 200, headers: { 'content-type': 'application/json' }, body: '', stream };
}

/** What a client hears of a watch, and how. */
interface EventStreamParts {
  readonly form: Form;
  /** Told before all that the watch tells. */
  readonly first: readonly WatchEvent[];
  readonly watch: Watch;
  /** When it is over, in milliseconds since 1970. */
  readonly end: number;
}

/** The events of a watch as lines of JSON. */
class EventStream implements AnswerStream {
  readonly #call: ApiCall;
  readonly #form: Form;
  readonly #watch: Watch;
  readonly #end: number;
  #first: readonly WatchEvent[];
  #bookmarkAt: number;

  constructor(call: ApiCall, { form, first, watch, end }: EventStreamParts) {
    this.#call = call;
    this.#form = form;
    this.#first = first;
    this.#watch = watch;
    this.#end = end;
    this.#bookmarkAt = call.door.clock.now() + bookmarkMs;
  }

  read(): string {
    const news = this.#watch.drain().filter((event) => this.#isDue(event));
    const events = [...this.#first, ...news];
    this.#first = [];
    return events.map((event) => `${JSON.stringify(this.#present(event))}\n`).join('');
  }

  ended(): boolean {
    if (this.#call.door.clock.now() >= this.#end) this.#watch.stop();
    return this.#watch.ended();
  }

  stop(): void {
    this.#watch.stop();
  }

  fail(message: string): string {
    const { status } = new ApiError({ code: 500, reason: 'InternalError', message });
    return `${JSON.stringify({ type: 'ERROR', object: status })}\n`;
  }

  #isDue({ type }: WatchEvent): boolean {
    if (type !== 'BOOKMARK') return true;
    const now = this.#call.door.clock.now();
    if (now < this.#bookmarkAt) return false;
    this.#bookmarkAt = now + bookmarkMs;
    return true;
  }

  #present(event: WatchEvent): object {
    const [call, form] = [this.#call, this.#form];
    const { type } = event;
    if (type === 'ERROR') return event;
    if (type === 'BOOKMARK') return { type, object: presentBookmark(call, form, event.object) };
    return { type, object: presentObject(call, form, event.object) };
  }
}
