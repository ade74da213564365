import { once } from 'node:events';
import type { ServerDuplexStream } from '@grpc/grpc-js';
import { compareBytes, fromKey, type WatchResponse } from 'course/kit';
import type { Message, MessageInit } from '../protobuf/message-types.ts';
import type { RequestContext } from '../request-context.ts';
import { requestTimeoutError } from '../rpc-error.ts';
import { forEachMessage } from './for-each-message.ts';
import { toWatchCall, toWatchMessage } from './watch-messages.ts';
import { WatchProgress } from './watch-progress.ts';

type Stream = ServerDuplexStream<Message<'WatchRequest'>, MessageInit<'WatchResponse'>>;

/** The watch ID in responses that apply to no watcher, or to all of them. */
const noId = -1;
/** A real kube-apiserver waits only three seconds for its cache to reach a revision. */
const notifyIntervalMs = 1000;

/**
 * One client's gRPC watch stream, with any number of watchers. It forwards each watcher's events
 * from the store, and sends progress notifications: empty responses that tell the client it has
 * seen everything up to a revision.
 * Upstream: etcd 3.4, etcdserver/api/v3rpc/watch.go.
 */
export class WatchStream {
  readonly #stream: Stream;
  readonly #createContext: () => RequestContext;
  /** By watch ID. */
  readonly #watchers = new Map<number, AbortController>();
  readonly #progress = new WatchProgress();
  /** The header of the backend's latest response. */
  #header: MessageInit<'ResponseHeader'> = {};
  #nextId = 0;
  readonly #failure = Promise.withResolvers<never>();

  constructor(stream: Stream, createContext: () => RequestContext) {
    this.#stream = stream;
    this.#createContext = createContext;
  }

  /** Serves the client until it disconnects. Throws RpcError. */
  async serve(): Promise<void> {
    const requests = forEachMessage<Message<'WatchRequest'>>(this.#stream, (each) =>
      this.#handleRequest(each),
    );
    const timer = setInterval(() => this.#notify(), notifyIntervalMs);
    try {
      await Promise.race([requests, this.#failure.promise]);
    } finally {
      clearInterval(timer);
      for (const watcher of this.#watchers.values()) watcher.abort();
    }
  }

  async #handleRequest({ create, cancel, progress }: Message<'WatchRequest'>): Promise<void> {
    const context = this.#createContext();
    if (create) return this.#create({ ...create, key: create.key || fromKey }, context);
    // Any call will do: this only fetches the current revision.
    await context.execute({ call: 'leases' });
    const { header } = context;
    if (cancel) this.#cancel(cancel.watchId, header);
    if (progress) this.#progress.recordRequest(header.revision ?? 0);
    this.#header = header;
    this.#respondToProgressRequests();
  }

  #notify(): void {
    if (this.#stream.writableNeedDrain) return;
    for (const [watchId, revision] of this.#progress.takeNotifications())
      this.#writeProgress(watchId, revision);
  }

  #respondToProgressRequests(): void {
    for (const revision of this.#progress.takeProgressResponses())
      this.#writeProgress(noId, revision);
  }

  #writeProgress(watchId: number, revision: number): void {
    this.#stream.write({ header: { ...this.#header, revision }, watchId });
  }

  async #create(request: Message<'WatchCreateRequest'>, context: RequestContext): Promise<void> {
    const cancelReason = this.#validate(request);
    if (cancelReason) {
      await context.execute({ call: 'leases' });
      const { header } = context;
      this.#stream.write({ header, watchId: noId, created: true, canceled: true, cancelReason });
      return;
    }
    const watchId = request.watchId || this.#allocateId();
    const watcher = new AbortController();
    this.#watchers.set(watchId, watcher);
    const responses = await context.watch(toWatchCall(request), watcher.signal);
    const { header } = context;
    const startAfter =
      request.startRevision > 0 ? request.startRevision - 1 : (header.revision ?? 0);
    this.#progress.add(watchId, startAfter, request.progressNotify);
    this.#header = header;
    this.#stream.write({ header, watchId, created: true });
    void this.#forwardResponses(responses, watchId, header);
  }

  #validate({ key, rangeEnd, watchId }: Message<'WatchCreateRequest'>): string | undefined {
    if (rangeEnd && rangeEnd !== fromKey && compareBytes(key, rangeEnd) >= 0)
      return 'mvcc: watcher range is empty';
    if (watchId !== 0 && this.#watchers.has(watchId))
      return 'mvcc: duplicate watch ID provided on the WatchStream';
    return undefined;
  }

  #allocateId(): number {
    while (this.#watchers.has(this.#nextId)) this.#nextId++;
    return this.#nextId++;
  }

  #cancel(watchId: number, header: MessageInit<'ResponseHeader'>): void {
    const watcher = this.#watchers.get(watchId);
    if (!watcher) return;
    watcher.abort();
    this.#stream.write({ header, watchId, canceled: true });
    this.#remove(watchId);
  }

  #remove(watchId: number): void {
    this.#watchers.delete(watchId);
    this.#progress.remove(watchId);
    this.#respondToProgressRequests();
  }

  /** Returns false if the stream's buffer is full. */
  #forwardResponse(
    response: WatchResponse,
    watchId: number,
    header: MessageInit<'ResponseHeader'>,
  ): boolean {
    if (response.events.length > 0 || response.canceled) {
      this.#progress.recordSent(watchId, response.revision);
      return this.#stream.write(toWatchMessage(response, watchId, header));
    }
    this.#progress.recordReached(watchId, response.revision);
    this.#respondToProgressRequests();
    return true;
  }

  /** Forwards a watcher's responses, no faster than the client reads them. */
  async #forwardResponses(
    responses: AsyncIterable<WatchResponse>,
    watchId: number,
    header: MessageInit<'ResponseHeader'>,
  ): Promise<void> {
    const { signal } = this.#watchers.get(watchId)!;
    try {
      for await (const response of responses) {
        if (signal.aborted) return;
        const canWrite = this.#forwardResponse(response, watchId, header);
        if (response.canceled) return this.#remove(watchId);
        if (!canWrite) await once(this.#stream, 'drain', { signal });
      }
      if (!signal.aborted) throw requestTimeoutError();
    } catch (error) {
      // The client then resumes the watch where it left off.
      if (!signal.aborted) this.#failure.reject(error);
    }
  }
}
