import type { Checkpoint, LogLine } from '#exercise/addons/log-collector';

/** Bounds the log of a collector that loops forever. */
const maxEntries = 200;

interface LogFile {
  readonly id: string;
  readonly text: string;
}

/** What a test and the collector did. Entries are only formatted if the test fails. */
export class CallLog {
  readonly #entries: (() => string)[] = [];
  /** Where the complete lines of the latest read end. */
  #linesEnd = 0;

  event(sentence: string): void {
    this.#add(() => sentence);
  }

  collect(logs: ReadonlyMap<string, readonly LogFile[]>): void {
    const snapshot = structuredClone([...logs]);
    this.#add(() => formatCollect(snapshot));
  }

  read(file: string, position: number, text: string): void {
    this.#linesEnd = position + text.lastIndexOf('\n') + 1;
    this.#add(() => `  read(${format(file)}, ${position}) -> ${format(text)}`);
  }

  send(path: string, lines: readonly LogLine[], outcome: string): void {
    this.#add(
      () =>
        `  send(${format(path)}, lines with ${format(lines.map(({ text }) => text))}) -> ${outcome}`,
    );
  }

  save(path: string, checkpoint: Checkpoint, crashes: boolean): void {
    // A wrong position often causes an infinite loop, so no assertion gets to explain it.
    const end = this.#linesEnd;
    const remark = () =>
      checkpoint.position === end
        ? ''
        : `\n    // but the complete lines just read end at position ${end}`;
    this.#add(
      () =>
        `  save(${format(path)}, ${formatCheckpoint(checkpoint)})${crashes ? ' -> threw Crash' : remark()}`,
    );
  }

  format(): string[] {
    return this.#entries.map((entry) => entry());
  }

  #add(entry: () => string): void {
    if (this.#entries.length < maxEntries) this.#entries.push(entry);
  }
}

/** With a few logs, it shows short files' text too, because the collector may never read one. */
function formatCollect(logs: readonly [path: string, files: readonly LogFile[]][]): string {
  const showsText = logs.length > 1 && logs.length <= 3;
  const formatFile = ({ id, text }: LogFile) =>
    `file ${id} (size ${text.length})${showsText && text.length <= 80 ? ` ${format(text)}` : ''}`;
  const lines = logs.map(
    ([path, files]) => `log ${path}: ${files.map(formatFile).join(', ') || 'no files'}`,
  );
  return showsText
    ? ['collect(logs)', ...lines].join('\n  // ')
    : `collect(logs)  // ${lines.join('; ')}`;
}

function formatCheckpoint({ file, position, waiting }: Checkpoint): string {
  const pieces = Object.entries(waiting).map(
    ([stream, line]) => ` ${stream}: ${format(line?.text)} `,
  );
  return `{ file: ${format(file)}, position: ${position}, waiting: {${pieces.join(',')}} }`;
}

/** Shortens timestamps to three dots, as the brief does. */
function format(value: unknown): string {
  return String(JSON.stringify(value))
    .replaceAll(/\d{4}-[\d-]+T[\d:.]+Z /g, '...')
    .replaceAll('\u2028', '\\u2028');
}
