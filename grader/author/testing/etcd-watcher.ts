import type { KeyValueEvent, WatchOptions } from 'course/kit';
import {
  decodeEvent,
  decodeList,
  decodeNumber,
  encodeKeyRange,
  type Json,
} from './etcd-gateway.ts';
import type { RealEtcd } from './real-etcd.ts';

/**
 * What a watch on real etcd delivered: a sequence of events, or the compaction revision if the
 * watch started too far back.
 */
export type RealWatchResult =
  { readonly events: readonly KeyValueEvent[] } | { readonly compactRevision: number };

/**
 * A watch on a real etcd server. etcd sends nothing when there are no events, so a second watch on
 * the same stream follows a marker key. Once a put of the marker arrives, all earlier events have
 * arrived too.
 */
export class EtcdWatcher {
  private createdWatches = 0;
  private markerRevision = 0;
  private compactRevision: number | undefined;
  private pendingEvents: KeyValueEvent[] = [];
  private lastRevision = 0;

  private constructor(private readonly stream: AsyncGenerator<unknown>) {}

  /**
   * Resolves once etcd has created both watches. If the main watch starts in the past, the marker
   * watch must too, so that the marker arrives after the historical events.
   */
  static async open(
    etcd: RealEtcd,
    key: string,
    options: WatchOptions,
    marker: { readonly key: string; readonly startRevision: number },
  ): Promise<EtcdWatcher> {
    const mainWatch = {
      ...encodeKeyRange(key, options),
      start_revision: String(options.startRevision ?? 0),
      prev_kv: options.prevKv,
      filters: options.filters?.map((filter) => filter.toUpperCase()),
    };
    const markerWatch = {
      ...encodeKeyRange(marker.key, {}),
      start_revision: String(marker.startRevision),
    };
    const requests = [{ create_request: mainWatch }, { create_request: markerWatch }];
    const watcher = new EtcdWatcher(etcd.stream('/v3/watch', ...requests));
    while (watcher.createdWatches < requests.length) await watcher.receiveResponse();
    return watcher;
  }

  /**
   * Waits for the marker written at `revision` and for at least `minEvents` events, then returns
   * the events received since the last call.
   */
  async takeEvents(revision: number, minEvents: number): Promise<RealWatchResult> {
    while (this.markerRevision < revision || this.pendingEvents.length < minEvents) {
      if (this.compactRevision !== undefined) return { compactRevision: this.compactRevision };
      await this.receiveResponse();
    }
    return { events: this.pendingEvents.splice(0) };
  }

  async close(): Promise<void> {
    await this.stream.return(undefined);
  }

  private async nextMessage(): Promise<unknown> {
    let timer: NodeJS.Timeout | undefined;
    const timeout = new Promise<never>((_, reject) => {
      const progress = `${this.pendingEvents.length} events, last marker at ${this.markerRevision}`;
      timer = setTimeout(
        () => reject(new Error(`etcd sent nothing for 10 s; ${progress}`)),
        10_000,
      );
    });
    const { value, done } = await Promise.race([this.stream.next(), timeout]);
    clearTimeout(timer);
    if (done) throw new Error('etcd closed a watch stream');
    return value;
  }

  private async receiveResponse(): Promise<void> {
    const { result: response } = (await this.nextMessage()) as { result: Json };
    if (response.created) this.createdWatches += 1;
    const events = decodeList(response.events).map(decodeEvent);
    const isMarker = decodeNumber(response.watch_id) === 1;
    if (isMarker)
      this.markerRevision = Math.max(
        this.markerRevision,
        ...events.map(({ kv }) => kv.modRevision),
      );
    else if (response.canceled) this.compactRevision = decodeNumber(response.compact_revision);
    else this.addEvents(events);
  }

  /**
   * Buffers events, and verifies that real etcd keeps its guarantee never to split a revision
   * across two responses.
   */
  private addEvents(events: KeyValueEvent[]): void {
    const [first] = events;
    if (first && first.kv.modRevision <= this.lastRevision)
      throw new Error(`etcd sent revision ${first.kv.modRevision} after ${this.lastRevision}`);
    this.lastRevision = events.at(-1)?.kv.modRevision ?? this.lastRevision;
    this.pendingEvents.push(...events);
  }
}
