import type {
  Checkpoint,
  CollectorParts,
  ContainerLog,
  LogCollector,
  LogLine,
} from '#exercise/addons/log-collector';

type CollectorClass = new (parts: CollectorParts) => Pick<LogCollector, 'collect' | 'gaps'>;

interface FakeFile {
  readonly id: string;
  text: string;
}

/** Simulates a crash of the collector or the store. */
export class Crash extends Error {
  override readonly name = 'Crash';
}

/**
 * A fake disk that holds the log files and records every read. Failure messages print the fields of
 * this class and the next two.
 */
class FakeDisk {
  readonly logs = new Map<string, FakeFile[]>();
  reads: string[] = [];
  /** The maximum number of characters that one read returns. */
  most = 65_536;

  read(file: string, position: number): string {
    this.reads.push(`${file} from ${position}`);
    const text = [...this.logs.values()].flat().find(({ id }) => id === file)?.text ?? '';
    return text.slice(position, position + this.most);
  }
}

/** A fake log store that can accept a batch, reject it or crash. */
class FakeStore {
  sent: { readonly path: string; readonly lines: readonly LogLine[] }[] = [];
  /** How many more batches the store accepts before it starts rejecting them. */
  room = Infinity;
  /** If set, `send` throws without storing anything. */
  crashes = false;

  send(path: string, lines: readonly LogLine[]): boolean {
    if (this.crashes) throw new Crash('the store has crashed');
    if (this.room <= 0) return false;
    this.room -= 1;
    this.sent.push({
      path,
      lines: lines.map(({ time, stream, text }) => ({ time, stream, text })),
    });
    return true;
  }
}

/** A fake checkpoint store that survives collector restarts. */
class FakeCheckpoints {
  readonly saved = new Map<string, Checkpoint>();
  /** If set, `save` throws, as if the collector had crashed just before saving. */
  crashes = false;

  get(path: string): Checkpoint | undefined {
    return this.saved.get(path);
  }

  save(path: string, checkpoint: Checkpoint): void {
    if (this.crashes) throw new Crash('the collector has crashed');
    this.saved.set(path, structuredClone(checkpoint));
  }
}

/**
 * Runs the learner's log collector against fakes. It reads log files from `disk`, sends their lines
 * to `store`, and saves how far it has read in `checkpoints`. A log is identified by its path and
 * consists of rotated files, oldest first.
 */
export class CollectorHarness {
  readonly disk = new FakeDisk();
  readonly store = new FakeStore();
  readonly checkpoints = new FakeCheckpoints();
  readonly #collectorClass: CollectorClass;
  #collector: Pick<LogCollector, 'collect' | 'gaps'>;
  #fileCount = 0;

  constructor(collector: CollectorClass) {
    this.#collectorClass = collector;
    this.#collector = this.#start();
  }

  /** The number of gaps that the collector has counted, where lines may have been lost. */
  get gaps(): number {
    return this.#collector.gaps;
  }

  /** Appends raw text to a log's newest file. */
  write(text: string, path = 'web'): void {
    const files = this.filesOf(path);
    if (files.length === 0) this.rotate(path);
    this.filesOf(path).at(-1)!.text += text;
  }

  /** Writes each space-separated word as a full stdout line in the CRI log format. */
  print(texts: string, path = 'web'): void {
    for (const text of texts.split(' ')) this.write(`${time} stdout F ${text}\n`, path);
  }

  /** Starts a new file for the log, named `web-1`, `web-2` and so on. */
  rotate(path = 'web'): void {
    this.#fileCount += 1;
    this.disk.logs.set(path, [
      ...this.filesOf(path),
      { id: `${path}-${this.#fileCount}`, text: '' },
    ]);
  }

  deleteOldest(path = 'web'): void {
    this.filesOf(path).shift();
  }

  /** Truncates a log's newest file. */
  truncate(path = 'web'): void {
    this.filesOf(path).at(-1)!.text = '';
  }

  filesOf(path = 'web'): FakeFile[] {
    return this.disk.logs.get(path) ?? [];
  }

  /** Runs the collector once and returns the text of the lines it delivered. */
  collect(): string[] {
    const before = this.store.sent.length;
    this.disk.reads = [];
    this.#collector.collect(this.#listLogs());
    return this.#textsSince(before);
  }

  /**
   * Like `collect`, but crashes the collector before it saves its next checkpoint, and then
   * restarts it.
   */
  crash(): string[] {
    const before = this.store.sent.length;
    this.checkpoints.crashes = true;
    this.collectOrCrash();
    this.checkpoints.crashes = false;
    this.restart();
    return this.#textsSince(before);
  }

  /** Runs the collector once, ignoring a simulated crash. */
  collectOrCrash(): void {
    try {
      this.#collector.collect(this.#listLogs());
    } catch (error) {
      if (!String(error).includes('has crashed')) throw error;
    }
  }

  /** Replaces the collector with a new instance. Only the checkpoints carry over. */
  restart(): void {
    this.#collector = this.#start();
  }

  #start() {
    const { disk, store, checkpoints } = this;
    return new this.#collectorClass({ disk, store, checkpoints });
  }

  #listLogs(): ContainerLog[] {
    return Array.from(this.disk.logs, ([path, files]) => ({
      path,
      files: files.map(({ id, text }) => ({ id, size: text.length })),
    }));
  }

  #textsSince(firstBatch: number): string[] {
    return this.store.sent.slice(firstBatch).flatMap(({ lines }) => lines.map(({ text }) => text));
  }
}

/** The timestamp for lines whose time doesn't matter. */
export const time = '2026-12-21T09:00:00.5Z';
