import {
  closeSync,
  fstatSync,
  mkdirSync,
  openSync,
  readdirSync,
  readSync,
  rmSync,
  writeSync,
} from 'node:fs';
import { join } from 'node:path';
import type { LogOwner } from '../../kubernetes/components/log-collector/request.ts';
import { appendAtomically } from '../../supervisor/store/append-atomically.ts';

/** Lines of one container, as they lie in the store: one such record in each line of its files. */
export interface Batch extends LogOwner {
  readonly node: string;
  readonly lines: readonly (readonly [time: string, stream: string, text: string])[];
}

/** How large the store and its files can become. */
export interface StoreLimits {
  readonly fileBytes: number;
  readonly allBytes: number;
}

const usualLimits: StoreLimits = { fileBytes: 4_000_000, allBytes: 100_000_000 };

/** Keeps the lines of all containers in files of some megabytes. When it is full, the oldest file goes, with the lines of all Pods in it. */
export class LineStore {
  readonly #folder: string;
  readonly #limits: StoreLimits;
  #number: number;
  #file: number;
  #bytes: number;

  constructor(folder: string, limits = usualLimits) {
    this.#folder = folder;
    this.#limits = limits;
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    this.#number = listFiles(folder).at(-1) ?? 1;
    this.#file = this.#open(this.#number);
    this.#bytes = fstatSync(this.#file).size;
    this.#endLine();
  }

  /** Throws when the disk is full. Then the lines have to come again. */
  add(batch: Batch): void {
    this.#bytes += appendAtomically(this.#file, `${JSON.stringify(batch)}\n`);
    if (this.#bytes >= this.#limits.fileBytes) this.#turnOver();
  }

  close(): void {
    closeSync(this.#file);
  }

  #open(number: number): number {
    return openSync(pathOf(this.#folder, number), 'a+', 0o600);
  }

  #turnOver(): void {
    const next = this.#open(this.#number + 1);
    closeSync(this.#file);
    this.#file = next;
    this.#number += 1;
    this.#bytes = 0;
    const most = Math.floor(this.#limits.allBytes / this.#limits.fileBytes);
    for (const old of listFiles(this.#folder).slice(0, -most)) rmSync(pathOf(this.#folder, old));
  }

  /** After a crash, the last record can be half there. Readers pass over it. */
  #endLine(): void {
    const last = Buffer.alloc(1);
    if (this.#bytes === 0) return;
    readSync(this.#file, last, 0, 1, this.#bytes - 1);
    if (last[0] !== 10) this.#bytes += writeSync(this.#file, '\n');
  }
}

/** The numbers of the store's files, the oldest first. */
export function listFiles(folder: string): number[] {
  const numbers = readdirSync(folder).map((file) => Number(/^(\d+)\.jsonl$/.exec(file)?.[1]));
  return numbers.filter((number) => number > 0).sort((one, other) => one - other);
}

/** Where a file of the store lies. */
export function pathOf(folder: string, number: number): string {
  return join(folder, `${number}.jsonl`);
}
