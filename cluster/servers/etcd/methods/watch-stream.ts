import { once } from 'node:events';
import type { ServerDuplexStream } from '@grpc/grpc-js';
import { compareBytes, fromKey, type WatchResponse } from 'course/kit';
import type { Draft, Message } from '../protobuf/message-types.ts';
import type { Question } from '../question.ts';
import { timeOut } from '../refusal.ts';
import { takeEach } from './take-each.ts';
import { readWatch, writeWatch } from './watch-messages.ts';
import { WatchProgress } from './watch-progress.ts';

type Stream = ServerDuplexStream<Message<'WatchRequest'>, Draft<'WatchResponse'>>;

/** In responses that concern no watcher, or all of them. */
const noId = -1;
/** A real kube-apiserver waits three seconds for its cache to reach a revision, and then gives up. */
const notifyMs = 1000;

/** A client's stream, with any number of watchers. Upstream: etcd 3.4, etcdserver/api/v3rpc/watch.go. */
export class WatchStream {
  readonly #stream: Stream;
  readonly #newQuestion: () => Question;
  /** What ends each watcher, by the id that the client knows. */
  readonly #watchers = new Map<number, AbortController>();
  readonly #progress = new WatchProgress();
  /** Of the last answer of etcd. */
  #header: Draft<'ResponseHeader'> = {};
  #nextId = 0;
  #fail: (error: unknown) => void = () => {};

  constructor(stream: Stream, newQuestion: () => Question) {
    this.#stream = stream;
    this.#newQuestion = newQuestion;
  }

  /** Serves the client until it goes. Throws Refusal. */
  async serve(): Promise<void> {
    const failure = new Promise<never>((_, reject) => {
      this.#fail = reject;
    });
    const requests = takeEach<Message<'WatchRequest'>>(this.#stream, (each) => this.#take(each));
    const timer = setInterval(() => this.#notify(), notifyMs);
    try {
      await Promise.race([requests, failure]);
    } finally {
      clearInterval(timer);
      for (const watcher of this.#watchers.values()) watcher.abort();
    }
  }

  async #take({ create, cancel, progress }: Message<'WatchRequest'>): Promise<void> {
    const question = this.#newQuestion();
    if (create) return this.#create({ ...create, key: create.key || fromKey }, question);
    // For the revision, which each answer brings.
    await question.ask({ call: 'leases' });
    const { header } = question;
    if (cancel) this.#cancel(cancel.watchId, header);
    if (progress) this.#progress.noteRequest(header.revision ?? 0);
    this.#header = header;
    this.#answerRequests();
  }

  #notify(): void {
    if (this.#stream.writableNeedDrain) return;
    for (const [watchId, revision] of this.#progress.takeNotifications())
      this.#writeProgress(watchId, revision);
  }

  #answerRequests(): void {
    for (const revision of this.#progress.takeAnswers()) this.#writeProgress(noId, revision);
  }

  #writeProgress(watchId: number, revision: number): void {
    this.#stream.write({ header: { ...this.#header, revision }, watchId });
  }

  async #create(request: Message<'WatchCreateRequest'>, question: Question): Promise<void> {
    const cancelReason = this.#mistakeIn(request);
    if (cancelReason) {
      await question.ask({ call: 'leases' });
      const { header } = question;
      this.#stream.write({ header, watchId: noId, created: true, canceled: true, cancelReason });
      return;
    }
    const watchId = request.watchId || this.#freeId();
    const watcher = new AbortController();
    this.#watchers.set(watchId, watcher);
    const responses = await question.watch(readWatch(request), watcher.signal);
    const { header } = question;
    const before = request.startRevision > 0 ? request.startRevision - 1 : (header.revision ?? 0);
    this.#progress.add(watchId, before, request.progressNotify);
    this.#header = header;
    this.#stream.write({ header, watchId, created: true });
    void this.#pass(responses, watchId, header);
  }

  #mistakeIn({ key, rangeEnd, watchId }: Message<'WatchCreateRequest'>): string | undefined {
    if (rangeEnd && rangeEnd !== fromKey && compareBytes(key, rangeEnd) >= 0)
      return 'mvcc: watcher range is empty';
    if (watchId !== 0 && this.#watchers.has(watchId))
      return 'mvcc: duplicate watch ID provided on the WatchStream';
    return undefined;
  }

  #freeId(): number {
    while (this.#watchers.has(this.#nextId)) this.#nextId++;
    return this.#nextId++;
  }

  #cancel(watchId: number, header: Draft<'ResponseHeader'>): void {
    const watcher = this.#watchers.get(watchId);
    if (!watcher) return;
    watcher.abort();
    this.#stream.write({ header, watchId, canceled: true });
    this.#forget(watchId);
  }

  #forget(watchId: number): void {
    this.#watchers.delete(watchId);
    this.#progress.remove(watchId);
    this.#answerRequests();
  }

  /** Gives false if the client must read before more is written. */
  #passOne(response: WatchResponse, watchId: number, header: Draft<'ResponseHeader'>): boolean {
    if (response.events.length > 0 || response.canceled) {
      this.#progress.noteTold(watchId, response.revision);
      return this.#stream.write(writeWatch(response, watchId, header));
    }
    this.#progress.noteReached(watchId, response.revision);
    this.#answerRequests();
    return true;
  }

  /** Passes on what a watcher is told, no faster than the client reads. */
  async #pass(
    responses: AsyncIterable<WatchResponse>,
    watchId: number,
    header: Draft<'ResponseHeader'>,
  ): Promise<void> {
    const { signal } = this.#watchers.get(watchId)!;
    try {
      for await (const response of responses) {
        if (signal.aborted) return;
        const isRoom = this.#passOne(response, watchId, header);
        if (response.canceled) return this.#forget(watchId);
        if (!isRoom) await once(this.#stream, 'drain', { signal });
      }
      if (!signal.aborted) throw timeOut();
    } catch (error) {
      // The client then watches again from where it was.
      if (!signal.aborted) this.#fail(error);
    }
  }
}
