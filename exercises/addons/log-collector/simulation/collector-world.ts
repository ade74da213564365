import type { Random } from 'course/kit';
import type { LogCollector } from '#exercise/addons/log-collector';
import {
  banner,
  type Choice,
  createChoice,
  type Drawing,
  type Frame,
  joinSentences,
  joinWithAnd,
  plural,
  type SimulationRun,
  showPanels,
  span,
  t,
} from '#simulation';
import { Checkpoints, Disk, parseLineNumbers, Store } from './fakes.ts';

/** The exercise's module. */
export type CollectorPart = typeof import('#exercise/addons/log-collector');

/** The number of files that fit in the picture. */
const maxFiles = 4;
/** The log is rotated after this many lines. */
const maxLinesPerFile = 6;
/** The number of stored lines that fit in one row. */
const maxShownLines = 17;

/**
 * Simulates a container that prints numbered lines to a rotating log file. After each step, the
 * collector delivers the new lines to a log store and saves a checkpoint of how far it has read.
 * The user can inject failures to see which ones lose or duplicate lines.
 */
export class CollectorWorld implements SimulationRun {
  readonly #Collector: CollectorPart['LogCollector'];
  readonly #random: Random;
  readonly #disk = new Disk();
  readonly #store = new Store();
  readonly #checkpoints = new Checkpoints();
  #collector: LogCollector;
  #printed = 0;
  #narration = [t("The container hasn't printed anything yet.")];

  constructor(collector: CollectorPart['LogCollector'], random: Random) {
    this.#Collector = collector;
    this.#random = random;
    this.#collector = this.#start();
  }

  step(): void {
    this.#narration = [];
    if (parseLineNumbers(this.#disk.files.at(-1)!.text).length >= maxLinesPerFile) this.#rotate();
    this.#print(1 + this.#random.intn(2));
    this.#collect();
  }

  choices(): Choice[] {
    const { files } = this.#disk;
    const isFull = this.#store.isFull;
    return [
      createChoice(
        'crash',
        t('crash after the next delivery'),
        isFull && t('Nothing is delivered while the store rejects lines.'),
      ),
      {
        id: 'store',
        label: isFull ? t('let the store accept lines again') : t('make the store reject lines'),
        target: t('logs::store'),
      },
      createChoice(
        'rename',
        t('rotate the log file'),
        files.length >= maxFiles && t('There is no room for more files. Delete one first.'),
        formatFileName(files.at(-1)!.id),
      ),
      createChoice(
        'delete',
        t('delete the oldest file'),
        files.length === 1 && t('The container is still writing to it.'),
        formatFileName(files[0]!.id),
      ),
    ];
  }

  choose(id: string): void {
    this.#narration = [];
    if (id === 'crash') this.#crash();
    else if (id === 'rename') this.#rotate();
    else if (id === 'delete') this.#deleteOldestFile();
    else {
      this.#store.isFull = !this.#store.isFull;
      this.#narration.push(
        this.#store.isFull
          ? t('The store now rejects all lines.')
          : t('The store accepts lines again.'),
      );
    }
  }

  frame(): Frame {
    return { sentences: this.#narration, ...this.#draw() };
  }

  #start(): LogCollector {
    const disk = this.#disk;
    const store = this.#store;
    const checkpoints = this.#checkpoints;
    return new this.#Collector({ disk, store, checkpoints });
  }

  #print(count: number): void {
    const lines = Array.from({ length: count }, () => ++this.#printed);
    for (const line of lines) this.#disk.print(line);
    this.#narration.push(t('The container prints {lines}.', { lines: formatLineNumbers(lines) }));
  }

  #collect(): void {
    this.#collector.collect([this.#disk.list()]);
    const lines = this.#store.takeNew();
    if (lines.length > 0)
      this.#narration.push(
        t('The collector delivers {lines}. Then it saves a checkpoint.', {
          lines: formatLineNumbers(lines),
        }),
      );
    else if (this.#store.isFull)
      this.#narration.push(t('The store rejects the lines, so the checkpoint stays put.'));
  }

  /** Prints a line, then crashes the collector between delivering it and saving the checkpoint. */
  #crash(): void {
    this.#print(1);
    this.#checkpoints.onSave = () => {
      this.#disk.isOff = true;
      return false;
    };
    this.#collector.collect([this.#disk.list()]);
    this.#checkpoints.onSave = () => true;
    this.#disk.isOff = false;
    this.#collector = this.#start();
    const lines = this.#store.takeNew();
    this.#narration.push(
      lines.length > 0
        ? t('The collector delivers {lines} and crashes before it can save a checkpoint.', {
            lines: formatLineNumbers(lines),
          })
        : t('The collector delivers nothing and crashes before it can save a checkpoint.'),
      t('A new collector starts. It knows only the old checkpoint.'),
    );
  }

  #rotate(): void {
    if (this.#disk.files.length >= maxFiles) this.#deleteOldestFile();
    this.#disk.rotate();
    this.#narration.push(t('The file is renamed, and the container writes to a new one.'));
  }

  #deleteOldestFile(): void {
    const { text } = this.#disk.files.shift()!;
    const lost = parseLineNumbers(text).filter((line) => !this.#store.lines.includes(line));
    const loss =
      lost.length > 0
        ? t("The collector hadn't delivered {lines}.", { lines: formatLineNumbers(lost) })
        : '';
    this.#narration.push(joinSentences([t('The oldest file is deleted.'), loss]));
  }

  #draw(): Drawing {
    const checkpoint = this.#checkpoints.saved;
    const files = this.#disk.files.map(({ id, text }) => {
      const readLines =
        id === checkpoint?.file ? parseLineNumbers(text.slice(0, checkpoint.position)) : undefined;
      const lines = parseLineNumbers(text).map((line) =>
        line === readLines?.at(-1) ? `${line}◀` : String(line),
      );
      return [span(formatFileName(id), 'dim'), lines.join(' ')];
    });
    const stored = this.#store.lines.slice(-maxShownLines).join(' ');
    const { missing, twice } = this.#countProblems();
    const lost = span(t('lost: {count}', { count: missing }), missing > 0 ? 'bad' : 'plain');
    const duplicated = t('twice: {count}', { count: twice });
    const legend = [`◀ ${t('checkpoint: read up to here')}`];
    return showPanels(
      [
        {
          kind: 'table',
          widths: [1, 5],
          columns: [0, 11],
          capacity: maxFiles,
          rows: files,
          legend,
        },
      ],
      [banner(t('logs::store'), stored), banner(t('logs::lines'), lost, duplicated)],
    );
  }

  /**
   * Counts lost and duplicated lines. A line is lost if it's neither in a file nor in the store.
   */
  #countProblems() {
    const surviving = new Set([
      ...this.#store.lines,
      ...this.#disk.files.flatMap(({ text }) => parseLineNumbers(text)),
    ]);
    const twice = this.#store.lines.length - new Set(this.#store.lines).size;
    return { missing: this.#printed - surviving.size, twice };
  }
}

function formatLineNumbers(lines: readonly number[]): string {
  return plural('line {numbers}', 'logs::lines {numbers}', lines.length, {
    numbers: joinWithAnd(lines.map(String)),
  });
}

function formatFileName(id: string): string {
  return t('logs::file {id}', { id });
}
