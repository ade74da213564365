import { closeSync, existsSync, openSync, readSync } from 'node:fs';
import { join } from 'node:path';
import { fallbackLabelSelectors } from '#apimachinery';
import { ClusterFolder } from '../../daemon/cluster-folder.ts';
import { type Batch, listFiles, pathOf } from './line-store.ts';

/** A line that a container has printed, as it was collected. */
export interface CollectedLine {
  /** With nanoseconds: `2026-12-21T09:00:00.500000000Z`. */
  readonly time: string;
  readonly namespace: string;
  readonly pod: string;
  readonly container: string;
  readonly node: string;
  readonly stream: string;
  readonly labels: Readonly<Record<string, string>>;
  readonly text: string;
}

/** Which lines somebody looks for. What is absent does not matter. */
export interface LineWish {
  readonly namespace?: string;
  readonly pod?: string;
  readonly container?: string;
  /** `app=web,tier!=test` */
  readonly selector?: string;
  /** A part of the line. */
  readonly text?: string;
  /** Milliseconds since 1970. */
  readonly since?: number;
}

const chunkBytes = 1_000_000;

/** Reads the collected lines of a workspace's cluster, also while it does not run. Each call of `read` goes on where the last one has ended. */
export class LineReader {
  readonly #folder: string;
  readonly #wish: LineWish;
  readonly #selector: ReturnType<typeof fallbackLabelSelectors.parseSelector>;
  #file = 0;
  #position = 0;

  /** Throws SelectorSyntaxError. */
  constructor(root: string, wish: LineWish) {
    this.#folder = join(new ClusterFolder(root).addons, 'log-collector', 'lines');
    this.#wish = wish;
    this.#selector = fallbackLabelSelectors.parseSelector(wish.selector ?? '');
  }

  /** In the order in which they were collected. */
  *read(): Generator<CollectedLine> {
    for (const number of existsSync(this.#folder) ? listFiles(this.#folder) : []) {
      if (number < this.#file) continue;
      if (number > this.#file) [this.#file, this.#position] = [number, 0];
      for (const record of this.#readRecords()) yield* this.#select(record);
    }
  }

  *#readRecords(): Generator<string> {
    let rest: Buffer = Buffer.alloc(0);
    const file = openIfThere(pathOf(this.#folder, this.#file));
    if (file === undefined) return;
    try {
      for (;;) {
        const chunk = Buffer.alloc(chunkBytes);
        const length = readSync(file, chunk, 0, chunkBytes, this.#position + rest.length);
        if (length === 0) return;
        const known = Buffer.concat([rest, chunk.subarray(0, length)]);
        const end = known.lastIndexOf(10) + 1;
        this.#position += end;
        rest = known.subarray(end);
        yield* known.toString('utf8', 0, end).split('\n').slice(0, -1);
      }
    } finally {
      closeSync(file);
    }
  }

  *#select(record: string): Generator<CollectedLine> {
    const batch = parseBatch(record);
    if (!batch || !this.#wants(batch)) return;
    const { namespace, pod, container, node, labels = {} } = batch;
    const { text: part = '', since = 0 } = this.#wish;
    for (const [time, stream, text] of batch.lines)
      if (text.includes(part) && Date.parse(time) >= since)
        yield { time, namespace, pod, container, node, stream, labels, text };
  }

  #wants({ namespace, pod, container, labels }: Batch): boolean {
    const wish = this.#wish;
    return (
      (wish.namespace ?? namespace) === namespace &&
      (wish.pod ?? pod) === pod &&
      (wish.container ?? container) === container &&
      fallbackLabelSelectors.matches(this.#selector, labels)
    );
  }
}

/** Undefined if it is gone: a cluster that runs deletes the oldest file when its store is full. */
function openIfThere(path: string): number | undefined {
  try {
    return openSync(path, 'r');
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
    throw error;
  }
}

/** Undefined if a crash has cut it. */
function parseBatch(record: string): Batch | undefined {
  try {
    return JSON.parse(record) as Batch;
  } catch {
    return undefined;
  }
}
