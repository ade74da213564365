import type { Random } from 'course/kit';
import type { CollectorParts, LogCollector } from '#exercise/addons/log-collector';
import { Canvas, type Choice, type Frame, listNames, offer, type SimulationRun } from '#simulation';
import { Checkpoints, Disk, linesOf, Store } from './small-node.ts';

type Collector = Pick<LogCollector, 'collect'>;

/** What the simulation needs of the exercise's file. */
export interface CollectorPart {
  readonly LogCollector: new (parts: CollectorParts) => Collector;
}

/** So many files fit into the picture. */
const mostFiles = 4;
/** After so many lines, the container gets a new file. */
const longestFile = 6;
/** So many lines of the store fit into a row. */
const mostLines = 18;

/** A container that prints, and a collector that reads after each step. */
export class CollectorWorld implements SimulationRun {
  readonly #Collector: CollectorPart['LogCollector'];
  readonly #random: Random;
  readonly #disk = new Disk();
  readonly #store = new Store();
  readonly #checkpoints = new Checkpoints();
  #collector: Collector;
  #printed = 0;
  #said = ["The container hasn't printed anything yet."];

  constructor(collector: CollectorPart['LogCollector'], random: Random) {
    this.#Collector = collector;
    this.#random = random;
    this.#collector = this.#start();
  }

  step(): void {
    this.#said = [];
    if (linesOf(this.#disk.files.at(-1)!.text).length >= longestFile) this.#rename();
    this.#print(1 + this.#random.intn(2));
    this.#collect();
  }

  choices(): Choice[] {
    const { length } = this.#disk.files;
    const isFull = this.#store.isFull;
    return [
      offer(
        'crash',
        'crash after the next delivery',
        isFull && 'Nothing is delivered while the store rejects lines.',
      ),
      {
        id: 'store',
        label: isFull ? 'let the store accept lines again' : 'make the store reject lines',
      },
      offer(
        'rename',
        'rotate the log file',
        length >= mostFiles && 'There is no room for more files. Delete one first.',
      ),
      offer(
        'delete',
        'delete the oldest file',
        length === 1 && 'The container is still writing to it.',
      ),
    ];
  }

  choose(id: string): void {
    this.#said = [];
    if (id === 'crash') this.#crash();
    else if (id === 'rename') this.#rename();
    else if (id === 'delete') this.#delete();
    else {
      this.#store.isFull = !this.#store.isFull;
      const now = this.#store.isFull ? 'now rejects all lines' : 'accepts lines again';
      this.#said.push(`The store ${now}.`);
    }
  }

  frame(): Frame {
    return { sentences: this.#said, picture: this.#draw() };
  }

  #start(): Collector {
    const [disk, store, checkpoints] = [this.#disk, this.#store, this.#checkpoints];
    return new this.#Collector({ disk, store, checkpoints });
  }

  #print(count: number): void {
    const lines = Array.from({ length: count }, () => ++this.#printed);
    for (const line of lines) this.#disk.print(line);
    this.#said.push(`The container prints ${nameLines(lines)}.`);
  }

  #collect(): void {
    this.#collector.collect([this.#disk.list()]);
    const lines = this.#store.takeNew();
    if (lines.length > 0)
      this.#said.push(`The collector delivers ${nameLines(lines)}. Then it saves a checkpoint.`);
    else if (this.#store.isFull)
      this.#said.push('The store rejects the lines, so the checkpoint stays put.');
  }

  /** The container prints, and the collector dies between the two things that it has to do. */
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
    const done = lines.length > 0 ? `delivers ${nameLines(lines)}` : 'delivers nothing';
    this.#said.push(
      `The collector ${done} and crashes before it can save a checkpoint.`,
      'A new collector starts. It knows only the old checkpoint.',
    );
  }

  #rename(): void {
    if (this.#disk.files.length >= mostFiles) this.#delete();
    this.#disk.rename();
    this.#said.push('The file is renamed, and the container writes to a new one.');
  }

  #delete(): void {
    const { text } = this.#disk.files.shift()!;
    const lost = linesOf(text).filter((line) => !this.#store.lines.includes(line));
    const loss = lost.length > 0 ? ` The collector hadn't delivered ${nameLines(lost)}.` : '';
    this.#said.push(`The oldest file is deleted.${loss}`);
  }

  #draw() {
    const canvas = new Canvas();
    const note = this.#checkpoints.saved;
    for (const [row, { id, text }] of this.#disk.files.entries()) {
      canvas.put(1, row, `file ${id}`, 'dim');
      const read = id === note?.file ? linesOf(text.slice(0, note.position)) : undefined;
      const lines = linesOf(text).map((line) =>
        line === read?.at(-1) ? `${line}◀` : String(line),
      );
      canvas.put(12, row, lines.join(' '));
    }
    canvas.put(1, mostFiles + 1, 'store', 'dim');
    canvas.put(12, mostFiles + 1, this.#store.lines.slice(-mostLines).join(' '), 'strong');
    const { missing, twice } = this.#count();
    canvas.put(
      1,
      mostFiles + 3,
      `lost: ${missing}   twice: ${twice}`,
      missing > 0 ? 'bad' : 'plain',
    );
    canvas.put(30, mostFiles + 3, '◀ checkpoint: read up to here', 'dim');
    return canvas.lines();
  }

  /** Lines in no file and not in the store are lost. */
  #count() {
    const here = new Set([
      ...this.#store.lines,
      ...this.#disk.files.flatMap(({ text }) => linesOf(text)),
    ]);
    const twice = this.#store.lines.length - new Set(this.#store.lines).size;
    return { missing: this.#printed - here.size, twice };
  }
}

function nameLines(lines: readonly number[]): string {
  return `${lines.length === 1 ? 'line' : 'lines'} ${listNames(lines.map(String))}`;
}
