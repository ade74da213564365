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
import { KnownLogs } from './known-logs.ts';
import { LineStore, type StoreLimits } from './line-store.ts';
import { findNodeLogs, type NodeLog, readPlace } from './node-logs.ts';

/** What the collector needs. */
export interface CollectorOptions {
  ask(question: CollectLogsRequest): Promise<CollectLogsResponse>;
  /** By node. */
  readonly logs: ReadonlyMap<string, LogFolder>;
  readonly folder: string;
  readonly limits?: StoreLimits;
  /** After this time, a line whose end has not come is delivered as it is. Its container has probably ended. */
  readonly patienceMs?: number;
}

type Lines = Extract<CollectorAction, { do: 'send' }>['lines'];

/** So many texts go along with a question. */
const mostTexts = 8;

/** The half of the log collector that has the files. Where to read, and what a text means, the other half knows. */
export class Collector {
  readonly #options: CollectorOptions;
  readonly #store: LineStore;
  readonly #known: KnownLogs;

  constructor(options: CollectorOptions) {
    this.#options = options;
    this.#store = new LineStore(join(options.folder, 'lines'), options.limits);
    this.#known = new KnownLogs(join(options.folder, 'checkpoints.json'));
  }

  /** Brings all that is new into the store. Rejects if something fails: then the next call does the rest. */
  async collect(): Promise<void> {
    const fresh = findNodeLogs(this.#options.logs).filter((log) => this.#hasNews(log));
    let texts: readonly FileChunk[] = [];
    while (fresh.length > 0) {
      const logs = fresh.map((log) => this.#show(log));
      const answer = await this.#options.ask({ logs, texts });
      this.#carryOut(answer, fresh);
      texts = this.#read(answer.wants, fresh);
      if (texts.length === 0) break;
    }
    const all = findNodeLogs(this.#options.logs);
    for (const log of all) this.#finish(log);
    this.#known.keepOnly(new Set(all.map(({ path }) => path)));
  }

  close(): void {
    this.#store.close();
  }

  #hasNews({ path, files }: NodeLog): boolean {
    const checkpoint = this.#known.get(path)?.checkpoint;
    const last = files.findLast(({ size }) => size > 0);
    return (
      last !== undefined && !(checkpoint?.file === last.id && checkpoint.position === last.size)
    );
  }

  #show({ path, files }: NodeLog): CollectLogsRequest['logs'][number] {
    const checkpoint = this.#known.get(path)?.checkpoint;
    const shown = files.map(({ id, size }) => ({ id, size }));
    return { path, files: shown, ...(checkpoint && { checkpoint }) };
  }

  /** While the other half was thinking, files can have got other names, and more text. Only their names are looked up again. */
  #read(wants: CollectLogsResponse['wants'], shown: readonly NodeLog[]): FileChunk[] {
    const now = wants.length > 0 ? findNodeLogs(this.#options.logs) : [];
    const files = shown.flatMap((log) => log.files);
    return wants.slice(0, mostTexts).map((place) => {
      const size = files.find(({ id }) => id === place.file)?.size ?? 0;
      return readPlace(now, place, size);
    });
  }

  /** In their order: a checkpoint counts only if all that came before it is in the store. */
  #carryOut({ deeds, gaps }: CollectLogsResponse, logs: readonly NodeLog[]): void {
    try {
      for (const deed of deeds) {
        const { path } = deed;
        const owner = {
          ...deed.owner,
          labels: deed.owner.labels ?? this.#known.get(path)?.owner.labels ?? {},
        };
        const node = logs.find((log) => log.path === path)?.node ?? '';
        if (deed.do === 'send') this.#deliver(node, owner, deed.lines);
        else this.#known.set(path, { checkpoint: deed.checkpoint, owner });
      }
    } finally {
      if (deeds.length > 0) this.#known.save();
    }
    if (gaps > 0) this.#deliver('', self, [tellGaps(gaps)]);
  }

  #deliver(node: string, owner: LogOwner, lines: Lines): void {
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

  /** Ends lines that have waited for too long, and gives up the files that have been read. */
  #finish({ path, node, files, folder }: NodeLog): void {
    const { checkpoint, owner } = this.#known.get(path) ?? {};
    const place = files.findIndex(({ id }) => id === checkpoint?.file);
    for (const [i, old] of files.entries())
      if (i < place || old.size === 0) folder.release(old.path);
    const file = files[place];
    if (!checkpoint || !file || file !== files.at(-1) || file.size !== checkpoint.position) return;
    const lines = Object.values(checkpoint.waiting);
    if (lines.length === 0) folder.release(file.path);
    else if (Date.now() - statSync(file.path).mtimeMs > (this.#options.patienceMs ?? 3000)) {
      this.#deliver(node, owner!, lines);
      this.#known.set(path, { checkpoint: { ...checkpoint, waiting: {} }, owner: owner! });
      this.#known.save();
    }
  }
}

/** As whom the collector itself says something. */
const self: LogOwner = {
  namespace: 'kube-system',
  pod: 'log-collector',
  uid: '',
  container: 'log-collector',
  labels: {},
};

function tellGaps(gaps: number): Lines[number] {
  const what = gaps === 1 ? 'One file was' : `${gaps} files were`;
  const text = `${what} deleted before the collector read ${gaps === 1 ? 'it' : 'them'}. Some lines may be missing.`;
  return { time: '', stream: 'stderr', text };
}
