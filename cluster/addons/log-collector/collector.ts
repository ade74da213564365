import { statSync } from 'node:fs';
import { join } from 'node:path';
import type {
  CollectLogsRequest,
  CollectLogsResponse,
  CollectorAction,
  FileChunk,
  LogOwner,
} from '../../kubernetes/components/log-collector/request.ts';
import type { LogFolder } from '../../runtime/log/log-folder.ts';
import { CheckpointStore } from './checkpoint-store.ts';
import { LineStore, type StoreLimits } from './line-store.ts';
import { findNodeLogs, type NodeLog, readLogChunk } from './node-logs.ts';

export interface CollectorOptions {
  callCore(request: CollectLogsRequest): Promise<CollectLogsResponse>;
  /** The log directories, by node name. */
  readonly logs: ReadonlyMap<string, LogFolder>;
  readonly folder: string;
  readonly limits?: StoreLimits;
  /**
   * How long to wait for the rest of an unterminated line before storing it as is. By then, its
   * container has probably exited.
   */
  readonly partialLineTimeoutMs?: number;
}

type Lines = Extract<CollectorAction, { do: 'send' }>['lines'];

/** The maximum number of file chunks per request. */
const maxChunksPerRequest = 8;

/**
 * The I/O side of the log collector. The decisions are made in the core, the sandboxed process that
 * runs the Kubernetes components. Each request to it lists the log files and any chunks read so
 * far. Its response has actions (`deeds`), which store lines or save a checkpoint (how far a log
 * has been read), and the chunks that it `wants` next.
 */
export class Collector {
  readonly #options: CollectorOptions;
  readonly #store: LineStore;
  readonly #checkpoints: CheckpointStore;

  constructor(options: CollectorOptions) {
    this.#options = options;
    this.#store = new LineStore(join(options.folder, 'lines'), options.limits);
    this.#checkpoints = new CheckpointStore(join(options.folder, 'checkpoints.json'));
  }

  /**
   * Copies all new log lines into the store. Rejects on failure, in which case the next call
   * resumes the work.
   */
  async collect(): Promise<void> {
    const changedLogs = findNodeLogs(this.#options.logs).filter((log) => this.#hasUnreadData(log));
    let texts: readonly FileChunk[] = [];
    while (changedLogs.length > 0) {
      const logs = changedLogs.map((log) => this.#toRequestLog(log));
      const response = await this.#options.callCore({ logs, texts });
      this.#applyActions(response, changedLogs);
      texts = this.#readChunks(response.wants, changedLogs);
      if (texts.length === 0) break;
    }
    const allLogs = findNodeLogs(this.#options.logs);
    for (const log of allLogs) this.#flushAndRelease(log);
    this.#checkpoints.retainOnly(new Set(allLogs.map(({ path }) => path)));
  }

  close(): void {
    this.#store.close();
  }

  #hasUnreadData({ path, files }: NodeLog): boolean {
    const checkpoint = this.#checkpoints.get(path)?.checkpoint;
    const last = files.findLast(({ size }) => size > 0);
    return (
      last !== undefined && !(checkpoint?.file === last.id && checkpoint.position === last.size)
    );
  }

  #toRequestLog({ path, files }: NodeLog): CollectLogsRequest['logs'][number] {
    const checkpoint = this.#checkpoints.get(path)?.checkpoint;
    const fileSizes = files.map(({ id, size }) => ({ id, size }));
    return { path, files: fileSizes, ...(checkpoint && { checkpoint }) };
  }

  /**
   * Reads the requested chunks. Files may have been rotated or have grown while the core was
   * working, so paths are looked up again, but sizes stay as they were reported.
   */
  #readChunks(wants: CollectLogsResponse['wants'], reportedLogs: readonly NodeLog[]): FileChunk[] {
    const currentLogs = wants.length > 0 ? findNodeLogs(this.#options.logs) : [];
    const files = reportedLogs.flatMap((log) => log.files);
    return wants.slice(0, maxChunksPerRequest).map((location) => {
      const size = files.find(({ id }) => id === location.file)?.size ?? 0;
      return readLogChunk(currentLogs, location, size);
    });
  }

  /**
   * Applies the actions in order, because a checkpoint is valid only once everything before it is
   * in the store.
   */
  #applyActions({ deeds, gaps }: CollectLogsResponse, logs: readonly NodeLog[]): void {
    try {
      for (const action of deeds) {
        const { path } = action;
        const owner = {
          ...action.owner,
          labels: action.owner.labels ?? this.#checkpoints.get(path)?.owner.labels ?? {},
        };
        const node = logs.find((log) => log.path === path)?.node ?? '';
        if (action.do === 'send') this.#storeLines(node, owner, action.lines);
        else this.#checkpoints.set(path, { checkpoint: action.checkpoint, owner });
      }
    } finally {
      if (deeds.length > 0) this.#checkpoints.save();
    }
    if (gaps > 0) this.#storeLines('', collectorOwner, [createGapWarning(gaps)]);
  }

  #storeLines(node: string, owner: LogOwner, lines: Lines): void {
    this.#store.add({
      node,
      ...owner,
      lines: lines.map(({ time, stream, text }) => [
        time || new Date().toISOString(),
        stream,
        Buffer.from(text, 'latin1').toString(),
      ]),
    });
  }

  /**
   * Flushes partial lines (`checkpoint.waiting`) that have timed out, and releases files that have
   * been fully read.
   */
  #flushAndRelease({ path, node, files, folder }: NodeLog): void {
    const { checkpoint, owner } = this.#checkpoints.get(path) ?? {};
    const currentIndex = files.findIndex(({ id }) => id === checkpoint?.file);
    for (const [i, old] of files.entries()) {
      if (i < currentIndex || old.size === 0) folder.release(old.path);
    }
    const file = files[currentIndex];
    if (!checkpoint || !file || file !== files.at(-1) || file.size !== checkpoint.position) return;
    const lines = Object.values(checkpoint.waiting);
    if (lines.length === 0) folder.release(file.path);
    else if (
      Date.now() - statSync(file.path).mtimeMs >
      (this.#options.partialLineTimeoutMs ?? 3000)
    ) {
      this.#storeLines(node, owner!, lines);
      this.#checkpoints.set(path, { checkpoint: { ...checkpoint, waiting: {} }, owner: owner! });
      this.#checkpoints.save();
    }
  }
}

/** The Pod that the collector's own messages are attributed to. */
const collectorOwner: LogOwner = {
  namespace: 'kube-system',
  pod: 'log-collector',
  uid: '',
  container: 'log-collector',
  labels: {},
};

function createGapWarning(gaps: number): Lines[number] {
  const subject = gaps === 1 ? 'One file was' : `${gaps} files were`;
  const text = `${subject} deleted before the collector read ${gaps === 1 ? 'it' : 'them'}. Some lines may be missing.`;
  return { time: '', stream: 'stderr', text };
}
