import type { WatchResponse } from 'course/kit';
import type { EtcdCluster } from '../etcd/etcd-cluster.ts';
import { EtcdUnavailableError } from '../etcd/unavailable-error.ts';
import type { ResponseStream } from '../http/web-request.ts';

/** A watcher's final response, with a reason if etcd itself failed. */
export type FinalWatchResponse = WatchResponse & { readonly cancelReason?: string };

/** Streams an etcd watch as newline-delimited JSON, one WatchResponse per line. */
export class EtcdStream implements ResponseStream {
  readonly #etcd: EtcdCluster;
  readonly #watchId: number;
  readonly #reportsProgress: boolean;
  #reportedRevision: number | undefined;
  #ended = false;

  constructor(etcd: EtcdCluster, watch: number, reportsProgress = false) {
    this.#etcd = etcd;
    this.#watchId = watch;
    this.#reportsProgress = reportsProgress;
  }

  read(): string {
    const responses = [...this.#drain(), ...this.#reportProgress()];
    this.#ended ||= responses.some(({ canceled }) => canceled);
    return responses.map((response) => `${JSON.stringify(response)}\n`).join('');
  }

  ended(): boolean {
    return this.#ended;
  }

  stop(): void {
    this.#etcd.cancel(this.#watchId);
  }

  fail(cancelReason: string): string {
    const end: FinalWatchResponse = {
      watchId: this.#watchId,
      revision: 0,
      events: [],
      canceled: true,
      cancelReason,
    };
    return `${JSON.stringify(end)}\n`;
  }

  #reportProgress(): WatchResponse[] {
    const revision = this.#reportsProgress
      ? this.#etcd.deliveredRevision(this.#watchId)
      : undefined;
    if (revision === undefined || revision === this.#reportedRevision) return [];
    this.#reportedRevision = revision;
    return [{ watchId: this.#watchId, revision, events: [] }];
  }

  /** A watch delivers nothing while etcd has no quorum. */
  #drain(): readonly WatchResponse[] {
    try {
      return this.#etcd.drain(this.#watchId);
    } catch (error) {
      if (error instanceof EtcdUnavailableError) return [];
      throw error;
    }
  }
}
