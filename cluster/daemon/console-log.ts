import { type FileOutputMessage, fileOutputLimits } from '../../grader/hosting.ts';
import { LineStore } from '../addons/log-collector/line-store.ts';

/** What a stored line is. A notice is worded when it's read, in the reader's language. */
export type ConsoleStream = 'stdout' | 'paused' | 'skipped' | 'deleted';

/** The most disk space that the learner's console output takes. */
export const maxConsoleBytes = 10_000_000;
/** A file ends with the record that fills it, so each leaves room for one more. */
const limits = { maxFileBytes: 990_000, maxTotalBytes: 9_900_000 };
const maxFileNameChars = 200;

/**
 * Stores what the learner's files print, apart from the Pods' logs so that it can't push them out.
 * A file's name takes the place of the container's.
 */
export class ConsoleLog {
  #store: LineStore | undefined;

  constructor(private readonly folder: string) {}

  add({ file, lines, isPaused, skippedCalls }: FileOutputMessage): void {
    try {
      for (const line of lines) this.#write(file, 'stdout', line);
      if (isPaused) this.#write(file, 'paused', '');
      if (skippedCalls) this.#write(file, 'skipped', String(skippedCalls));
    } catch {
      // Printing must never stop the cluster, which reports a full disk itself.
    }
  }

  close(): void {
    this.#store?.close();
  }

  #write(file: string, stream: ConsoleStream, text: string): void {
    this.#store ??= new LineStore(this.folder, limits);
    const time = new Date().toISOString().replace('Z', '000000Z');
    const { hasDeletedLines } = this.#store.add({
      namespace: '',
      pod: '',
      uid: '',
      node: '',
      container: toOneLine(file, maxFileNameChars),
      lines: [[time, stream, toOneLine(text, fileOutputLimits.maxLineChars + 1)]],
    });
    if (hasDeletedLines) this.#write('', 'deleted', '');
  }
}

/** The sandbox runs the learner's code, so its own limits can't be relied on. */
function toOneLine(text: string, maxChars: number): string {
  return text.slice(0, maxChars).replaceAll('\n', ' ');
}
