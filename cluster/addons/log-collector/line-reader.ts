import { closeSync, existsSync, openSync, readSync } from 'node:fs';
import { join } from 'node:path';
import { fallbackLabelSelectors } from '#apimachinery';
import { ClusterFolder } from '../../daemon/cluster-folder.ts';
import { type Batch, getStoreFilePath, listStoreFiles } from './line-store.ts';

/** A collected line of container output. */
export interface CollectedLine {
  /** A timestamp with nanoseconds, such as `2026-12-21T09:00:00.500000000Z`. */
  readonly time: string;
  readonly namespace: string;
  readonly pod: string;
  readonly container: string;
  readonly node: string;
  readonly stream: string;
  readonly labels: Readonly<Record<string, string>>;
  readonly text: string;
}

/** Selects log lines. An omitted field matches everything. */
export interface LineFilter {
  readonly namespace?: string;
  readonly pod?: string;
  readonly container?: string;
  /** A label selector such as `app=web,tier!=test`. */
  readonly selector?: string;
  /** A substring that the line must contain. */
  readonly text?: string;
  /** The earliest time, in milliseconds since the Unix epoch. */
  readonly since?: number;
}

const chunkBytes = 1_000_000;

/**
 * Reads the collected log lines of a workspace's cluster, even while the cluster is stopped. Each
 * call to `read` resumes where the previous one ended.
 */
export class LineReader {
  readonly #folder: string;
  readonly #filter: LineFilter;
  readonly #selector: ReturnType<typeof fallbackLabelSelectors.parseSelector>;
  #fileNumber = 0;
  #position = 0;

  /** `folder` selects another store than the containers'. Throws SelectorSyntaxError if the selector is invalid. */
  constructor(root: string, filter: LineFilter, folder?: string) {
    this.#folder = folder ?? join(new ClusterFolder(root).addons, 'log-collector', 'lines');
    this.#filter = filter;
    this.#selector = fallbackLabelSelectors.parseSelector(filter.selector ?? '');
  }

  /** Yields matching lines in the order they were collected. */
  *read(): Generator<CollectedLine> {
    for (const number of existsSync(this.#folder) ? listStoreFiles(this.#folder) : []) {
      if (number < this.#fileNumber) continue;
      if (number > this.#fileNumber) [this.#fileNumber, this.#position] = [number, 0];
      for (const record of this.#readRecords()) yield* this.#matchingLines(record);
    }
  }

  *#readRecords(): Generator<string> {
    let rest: Buffer = Buffer.alloc(0);
    const file = openIfExists(getStoreFilePath(this.#folder, this.#fileNumber));
    if (file === undefined) return;
    try {
      for (;;) {
        const chunk = Buffer.alloc(chunkBytes);
        const length = readSync(file, chunk, 0, chunkBytes, this.#position + rest.length);
        if (length === 0) return;
        const buffered = Buffer.concat([rest, chunk.subarray(0, length)]);
        const end = buffered.lastIndexOf(10) + 1;
        this.#position += end;
        rest = buffered.subarray(end);
        yield* buffered.toString('utf8', 0, end).split('\n').slice(0, -1);
      }
    } finally {
      closeSync(file);
    }
  }

  *#matchingLines(record: string): Generator<CollectedLine> {
    const batch = parseBatch(record);
    if (!batch || !this.#matchesBatch(batch)) return;
    const { namespace, pod, container, node, labels = {} } = batch;
    const { text: substring = '', since = 0 } = this.#filter;
    for (const [time, stream, text] of batch.lines) {
      if (text.includes(substring) && Date.parse(time) >= since)
        yield { time, namespace, pod, container, node, stream, labels, text };
    }
  }

  #matchesBatch({ namespace, pod, container, labels }: Batch): boolean {
    const filter = this.#filter;
    return (
      (filter.namespace ?? namespace) === namespace &&
      (filter.pod ?? pod) === pod &&
      (filter.container ?? container) === container &&
      fallbackLabelSelectors.matches(this.#selector, labels)
    );
  }
}

/**
 * Returns undefined if the file is gone. A running cluster deletes the oldest file when its store
 * is full.
 */
function openIfExists(path: string): number | undefined {
  try {
    return openSync(path, 'r');
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
    throw error;
  }
}

/** Returns undefined for a record that was truncated by a crash. */
function parseBatch(record: string): Batch | undefined {
  try {
    return JSON.parse(record) as Batch;
  } catch {
    return undefined;
  }
}
