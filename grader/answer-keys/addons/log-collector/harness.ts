import { type Assertion, expect } from 'vitest';
import type {
  Checkpoint,
  CollectorParts,
  ContainerLog,
  LogCollector,
  LogLine,
} from '#exercise/addons/log-collector';
import { attachCalls } from '#suite';
import { CallLog } from './call-log.ts';

type CollectorClass = new (parts: CollectorParts) => Pick<LogCollector, 'collect' | 'gaps'>;

interface FakeFile {
  readonly id: string;
  text: string;
}

/** Simulates a crash of the collector or the store. */
export class Crash extends Error {
  override readonly name = 'Crash';
}

/** A fake disk that holds the log files and records every read. */
class FakeDisk {
  readonly logs = new Map<string, FakeFile[]>();
  reads: string[] = [];
  /** The maximum number of characters that one read returns. */
  most = 65_536;
  readonly #log: CallLog;

  constructor(log: CallLog) {
    this.#log = log;
  }

  read(file: string, position: number): string {
    this.reads.push(`${file} from ${position}`);
    const text = [...this.logs.values()].flat().find(({ id }) => id === file)?.text ?? '';
    const chunk = text.slice(position, position + this.most);
    this.#log.read(file, position, chunk);
    return chunk;
  }
}

/** A fake log store that can accept a batch, reject it or crash. */
class FakeStore {
  sent: { readonly path: string; readonly lines: readonly LogLine[] }[] = [];
  /** How many more batches the store accepts before it starts rejecting them. */
  room = Infinity;
  /** If set, `send` throws without storing anything. */
  crashes = false;
  readonly #log: CallLog;

  constructor(log: CallLog) {
    this.#log = log;
  }

  send(path: string, lines: readonly LogLine[]): boolean {
    this.#log.send(path, lines, this.crashes ? 'threw Crash' : String(this.room > 0));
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
  readonly #log: CallLog;

  constructor(log: CallLog) {
    this.#log = log;
  }

  get(path: string): Checkpoint | undefined {
    return this.saved.get(path);
  }

  save(path: string, checkpoint: Checkpoint): void {
    this.#log.save(path, checkpoint, this.crashes);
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
  readonly #log = new CallLog();
  readonly disk = new FakeDisk(this.#log);
  readonly store = new FakeStore(this.#log);
  readonly checkpoints = new FakeCheckpoints(this.#log);
  readonly #collectorClass: CollectorClass;
  #collector: Pick<LogCollector, 'collect' | 'gaps'>;
  #fileCount = 0;

  constructor(collector: CollectorClass) {
    attachCalls(() => this.#log.format());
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
    const file = this.filesOf(path).shift();
    this.#log.event(`The file ${file?.id} is deleted.`);
  }

  /** Truncates a log's newest file. */
  truncate(path = 'web'): void {
    const file = this.filesOf(path).at(-1)!;
    file.text = '';
    this.#log.event(`The file ${file.id} is truncated.`);
  }

  filesOf(path = 'web'): FakeFile[] {
    return this.disk.logs.get(path) ?? [];
  }

  /** Runs the collector once and returns the text of the lines it delivered. */
  collect(): string[] {
    const before = this.store.sent.length;
    this.disk.reads = [];
    this.#collect();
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
    this.#collector = this.#start();
    return this.#textsSince(before);
  }

  /** Runs the collector once, ignoring a simulated crash. */
  collectOrCrash(): void {
    try {
      this.#collect();
    } catch (error) {
      if (!String(error).includes('has crashed')) throw error;
    }
  }

  /** Replaces the collector with a new instance. Only the checkpoints carry over. */
  restart(): void {
    this.#log.event('A new collector starts.');
    this.#collector = this.#start();
  }

  #collect(): void {
    const logs = this.#listLogs();
    this.#log.collect(this.disk.logs);
    this.#collector.collect(logs);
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

/** Starts an assertion about a result of the harness's `collect` or `crash`. */
export function expectDelivered(texts: readonly string[], note: string): Assertion {
  return expect(
    texts,
    `${note}. Compared: the texts that the store accepted during the last collect`,
  );
}

/** Starts an assertion about the collector's `gaps`. */
export function expectGaps({ gaps }: CollectorHarness, note: string): Assertion {
  return expect(gaps, `${note}. Compared: the collector's gaps field`);
}

/** The timestamp for lines whose time doesn't matter. */
export const time = '2026-12-21T09:00:00.5Z';
