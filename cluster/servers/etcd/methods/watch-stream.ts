import { once } from 'node:events';
import type { ServerDuplexStream } from '@grpc/grpc-js';
import { compareBytes, fromKey, type WatchResponse } from 'course/kit';
import type { Draft, Message } from '../protobuf/message-types.ts';
import type { Question } from '../question.ts';
import { timeOut } from '../refusal.ts';
import { takeEach } from './take-each.ts';
import { readWatch, writeWatch } from './watch-messages.ts';

type Stream = ServerDuplexStream<Message<'WatchRequest'>, Draft<'WatchResponse'>>;

/** In responses that concern no watcher, or all of them. */
const noId = -1;

/** A client's stream, with any number of watchers. Settled by etcd 3.4, etcdserver/api/v3rpc/watch.go. */
export class WatchStream {
  readonly #stream: Stream;
  readonly #newQuestion: () => Question;
  /** What ends each watcher, by the id that the client knows. */
  readonly #watchers = new Map<number, AbortController>();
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
    try {
      await Promise.race([requests, failure]);
    } finally {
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
    // What has happened until then is still under way to the watchers, and must arrive first.
    if (progress) setImmediate(() => this.#stream.write({ header, watchId: noId }));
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
    this.#stream.write({ header: question.header, watchId, created: true });
    void this.#pass(responses, watchId, question.header);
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
    this.#watchers.delete(watchId);
    this.#stream.write({ header, watchId, canceled: true });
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
        const isRoom = this.#stream.write(writeWatch(response, watchId, header));
        if (response.canceled) return void this.#watchers.delete(watchId);
        if (!isRoom) await once(this.#stream, 'drain', { signal });
      }
      if (!signal.aborted) throw timeOut();
    } catch (error) {
      // The client then watches again from where it was.
      if (!signal.aborted) this.#fail(error);
    }
  }
}
