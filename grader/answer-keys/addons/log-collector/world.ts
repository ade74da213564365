import type {
  Checkpoint,
  CollectorParts,
  ContainerLog,
  LogCollector,
  LogLine,
} from '#exercise/addons/log-collector';

type Collector = new (parts: CollectorParts) => Pick<LogCollector, 'collect' | 'gaps'>;

interface File {
  readonly id: string;
  text: string;
}

/** What a crash of the collector or the store throws here. */
export class Crash extends Error {
  override readonly name = 'Crash';
}

/** The files of all logs, and what was read of them. */
class Disk {
  readonly logs = new Map<string, File[]>();
  reads: string[] = [];
  /** The most that a read gives. */
  most = 65_536;

  read(file: string, position: number): string {
    this.reads.push(`${file} from ${position}`);
    const text = [...this.logs.values()].flat().find(({ id }) => id === file)?.text ?? '';
    return text.slice(position, position + this.most);
  }
}

/** Takes lines, or refuses them. */
class Store {
  sent: { readonly path: string; readonly lines: readonly LogLine[] }[] = [];
  /** So many batches it takes before it refuses; by default it never does. */
  room = Infinity;
  /** It throws and keeps nothing. */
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

/** Keeps them through a crash. */
class Checkpoints {
  readonly saved = new Map<string, Checkpoint>();
  /** The next save does not happen: the collector has crashed before. */
  crashes = false;

  get(path: string): Checkpoint | undefined {
    return this.saved.get(path);
  }

  save(path: string, checkpoint: Checkpoint): void {
    if (this.crashes) throw new Crash('the collector has crashed');
    this.saved.set(path, structuredClone(checkpoint));
  }
}

/** A node with logs, a store, and a collector between them. */
export class LogWorld {
  readonly disk = new Disk();
  readonly store = new Store();
  readonly checkpoints = new Checkpoints();
  readonly #Collector: Collector;
  #collector: Pick<LogCollector, 'collect' | 'gaps'>;
  #files = 0;

  constructor(collector: Collector) {
    this.#Collector = collector;
    this.#collector = this.#start();
  }

  /** How often lines can be missing. */
  get gaps(): number {
    return this.#collector.gaps;
  }

  /** Puts a text at the end of the newest file of a log. */
  write(text: string, path = 'web'): void {
    const files = this.filesOf(path);
    if (files.length === 0) this.rotate(path);
    this.filesOf(path).at(-1)!.text += text;
  }

  /** Prints whole lines, as a runtime writes them. */
  print(texts: string, path = 'web'): void {
    for (const text of texts.split(' ')) this.write(`${time} stdout F ${text}\n`, path);
  }

  /** From now on, the container writes into a new file: `web-1`, `web-2` and so on. */
  rotate(path = 'web'): void {
    this.#files += 1;
    this.disk.logs.set(path, [...this.filesOf(path), { id: `${path}-${this.#files}`, text: '' }]);
  }

  /** Deletes the oldest file of a log. */
  deleteOldest(path = 'web'): void {
    this.filesOf(path).shift();
  }

  /** Takes everything out of the newest file. */
  empty(path = 'web'): void {
    this.filesOf(path).at(-1)!.text = '';
  }

  filesOf(path = 'web'): File[] {
    return this.disk.logs.get(path) ?? [];
  }

  /** Lets the collector work once, and gives the texts that it delivers. */
  collect(): string[] {
    const before = this.store.sent.length;
    this.disk.reads = [];
    this.#collector.collect(this.#list());
    return this.#textsFrom(before);
  }

  /** As `collect`, but the collector crashes before it can save its next checkpoint. Then a new one starts. */
  crash(): string[] {
    const before = this.store.sent.length;
    this.checkpoints.crashes = true;
    this.collectOrCrash();
    this.checkpoints.crashes = false;
    this.restart();
    return this.#textsFrom(before);
  }

  /** Lets the collector work once. It can end with a crash. */
  collectOrCrash(): void {
    try {
      this.#collector.collect(this.#list());
    } catch (error) {
      if (!String(error).includes('has crashed')) throw error;
    }
  }

  /** A new collector starts, which knows only the checkpoints. */
  restart(): void {
    this.#collector = this.#start();
  }

  #start() {
    const { disk, store, checkpoints } = this;
    return new this.#Collector({ disk, store, checkpoints });
  }

  #list(): ContainerLog[] {
    return Array.from(this.disk.logs, ([path, files]) => ({
      path,
      files: files.map(({ id, text }) => ({ id, size: text.length })),
    }));
  }

  #textsFrom(batch: number): string[] {
    return this.store.sent.slice(batch).flatMap(({ lines }) => lines.map(({ text }) => text));
  }
}

/** The time of all lines where it does not matter. */
export const time = '2026-12-21T09:00:00.5Z';
