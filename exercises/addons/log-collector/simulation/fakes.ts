// In-memory fakes for the log collector's dependencies.
import type { Checkpoint, ContainerLog, LogLine } from '#exercise/addons/log-collector';

interface File {
  readonly id: string;
  text: string;
}

/** The files of one container's log. */
export class Disk {
  readonly files: File[] = [{ id: '1', text: '' }];
  /** Set when the collector crashes, so that it can't read any further. */
  isOff = false;
  #lastFileId = 1;

  read(file: string, position: number): string {
    return this.isOff ? '' : this.getText(file).slice(position);
  }

  getText(file: string): string {
    return this.files.find(({ id }) => id === file)?.text ?? '';
  }

  print(line: number): void {
    this.files.at(-1)!.text += `2026-12-21T09:00:00Z stdout F ${line}\n`;
  }

  rotate(): void {
    this.#lastFileId += 1;
    this.files.push({ id: String(this.#lastFileId), text: '' });
  }

  list(): ContainerLog {
    const files = this.files.map(({ id, text }) => ({ id, size: text.length }));
    return { path: '0.log', files };
  }
}

/** The destination of the collected lines. */
export class Store {
  readonly lines: number[] = [];
  isFull = false;
  #takenCount = 0;

  send(_path: string, lines: readonly LogLine[]): boolean {
    if (!this.isFull) this.lines.push(...lines.map(({ text }) => Number(text)));
    return !this.isFull;
  }

  /** Returns the lines that have arrived since the last call. */
  takeNew(): number[] {
    const lines = this.lines.slice(this.#takenCount);
    this.#takenCount = this.lines.length;
    return lines;
  }
}

/** Stores how far the log has been read. */
export class Checkpoints {
  saved: Checkpoint | undefined;
  /** Called before each save. Return false to drop the checkpoint. */
  onSave = (): boolean => true;

  get(): Checkpoint | undefined {
    return this.saved;
  }

  save(_path: string, checkpoint: Checkpoint): void {
    if (this.onSave()) this.saved = checkpoint;
  }
}

/** Extracts the line numbers from the text of a log file. */
export function parseLineNumbers(text: string): number[] {
  return text
    .split('\n')
    .slice(0, -1)
    .map((line) => Number(line.split(' ').at(-1)));
}
