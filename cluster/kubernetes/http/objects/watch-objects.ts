import { deepEqual, type Watch, type WatchEvent } from 'course/kit';
import type { StoredCrd } from '../../apiserver/crd/crd.ts';
import { serverError } from '../../objects/server-errors.ts';
import type { ApiCall } from '../api-call.ts';
import { readNumber } from '../options/read-number.ts';
import type { ResponseStream, WebResponse } from '../web-request.ts';
import { formatBookmark, formatObject, readResponseFormat } from './format-response.ts';
import type { ResponseFormat } from './response-format.ts';
import { resolveWatchStart } from './watch-start.ts';

/**
 * Upstream picks a random timeout if the client doesn't set one. This is the low end of its range.
 */
const defaultTimeoutSeconds = 1800;

/** Bookmarks report the progress of an idle watch. One per minute is enough. */
const bookmarkIntervalMs = 60_000;

/** Handles `GET` with `watch=true`: streams one event per line. */
export function watchObjects(call: ApiCall): WebResponse {
  const { query, info, registry, apiserver } = call;
  const format = readResponseFormat(call);
  const timeoutSeconds =
    Math.max(0, readNumber(query, 'timeoutSeconds') ?? 0) || defaultTimeoutSeconds;
  const { initialEvents, watchOptions } = resolveWatchStart(call);
  const watch = registry.watch(info.namespace, watchOptions);
  const deadline = apiserver.clock.now() + timeoutSeconds * 1000;
  const stream = new EventStream(call, { format, initialEvents, watch, deadline });
  return { status: 200, headers: { 'content-type': 'application/json' }, body: '', stream };
}

interface EventStreamOptions {
  readonly format: ResponseFormat;
  /** Sent before any event from `watch`. */
  readonly initialEvents: readonly WatchEvent[];
  readonly watch: Watch;
  /** When the watch times out, in epoch milliseconds. */
  readonly deadline: number;
}

/** Streams a watch's events as newline-delimited JSON. */
class EventStream implements ResponseStream {
  readonly #call: ApiCall;
  readonly #format: ResponseFormat;
  readonly #watch: Watch;
  readonly #deadline: number;
  #crd: StoredCrd | undefined;
  #initialEvents: readonly WatchEvent[];
  #nextBookmarkAt: number;

  constructor(call: ApiCall, { format, initialEvents, watch, deadline }: EventStreamOptions) {
    this.#call = call;
    this.#format = format;
    this.#initialEvents = initialEvents;
    this.#watch = watch;
    this.#deadline = deadline;
    this.#crd = call.apiserver.catalog.customResources.find(call.resource);
    this.#nextBookmarkAt = call.apiserver.clock.now() + bookmarkIntervalMs;
  }

  read(): string {
    const newEvents = this.#watch.drain().filter((event) => this.#shouldSend(event));
    const events = [...this.#initialEvents, ...newEvents];
    this.#initialEvents = [];
    return events.map((event) => `${JSON.stringify(this.#formatEvent(event))}\n`).join('');
  }

  ended(): boolean {
    if (this.#call.apiserver.clock.now() >= this.#deadline || this.#hasCrdChanged())
      this.#watch.stop();
    return this.#watch.ended();
  }

  stop(): void {
    this.#watch.stop();
  }

  fail(message: string): string {
    const { status } = serverError(message);
    return `${JSON.stringify({ type: 'ERROR', object: status })}\n`;
  }

  /** Upstream: apiextensions-apiserver pkg/apiserver/customresource_handler.go, tearDown. */
  #hasCrdChanged(): boolean {
    const before = this.#crd;
    if (!before) return false;
    const crd = this.#call.apiserver.catalog.customResources.find(this.#call.resource);
    if (crd === before) return false;
    this.#crd = crd;
    return crd?.metadata.uid !== before.metadata.uid || !deepEqual(crd.spec, before.spec);
  }

  #shouldSend({ type }: WatchEvent): boolean {
    if (type !== 'BOOKMARK') return true;
    const now = this.#call.apiserver.clock.now();
    if (now < this.#nextBookmarkAt) return false;
    this.#nextBookmarkAt = now + bookmarkIntervalMs;
    return true;
  }

  #formatEvent(event: WatchEvent): object {
    const call = this.#call;
    const format = this.#format;
    const { type } = event;
    if (type === 'ERROR') return event;
    if (type === 'BOOKMARK') return { type, object: formatBookmark(call, format, event.object) };
    return { type, object: formatObject(call, format, event.object) };
  }
}
