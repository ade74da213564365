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

/** A group of lines from one container. The store's files hold one batch per line, as JSON. */
export interface Batch extends LogOwner {
  readonly node: string;
  readonly lines: readonly (readonly [time: string, stream: string, text: string])[];
}

/** The maximum size of each file and of the whole store. */
export interface StoreLimits {
  readonly maxFileBytes: number;
  readonly maxTotalBytes: number;
}

const defaultLimits: StoreLimits = { maxFileBytes: 4_000_000, maxTotalBytes: 100_000_000 };

/**
 * Stores the log lines of all containers in numbered files of a few megabytes each. When the store
 * is full, the oldest file is deleted, whichever Pods its lines belong to.
 */
export class LineStore {
  readonly #folder: string;
  readonly #limits: StoreLimits;
  #fileNumber: number;
  #fd: number;
  #bytes: number;

  constructor(folder: string, limits = defaultLimits) {
    this.#folder = folder;
    this.#limits = limits;
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    this.#fileNumber = listStoreFiles(folder).at(-1) ?? 1;
    this.#fd = this.#open(this.#fileNumber);
    this.#bytes = fstatSync(this.#fd).size;
    this.#terminateLastRecord();
  }

  /** Throws if the disk is full, in which case the caller must add the batch again. */
  add(batch: Batch): { readonly hasDeletedLines: boolean } {
    this.#bytes += appendAtomically(this.#fd, `${JSON.stringify(batch)}\n`);
    if (this.#bytes < this.#limits.maxFileBytes) return { hasDeletedLines: false };
    this.#rotate();
    return { hasDeletedLines: this.#deleteOldFiles() > 0 };
  }

  close(): void {
    closeSync(this.#fd);
  }

  #open(number: number): number {
    return openSync(getStoreFilePath(this.#folder, number), 'a+', 0o600);
  }

  #rotate(): void {
    const next = this.#open(this.#fileNumber + 1);
    closeSync(this.#fd);
    this.#fd = next;
    this.#fileNumber += 1;
    this.#bytes = 0;
  }

  /** Returns how many files it deleted. */
  #deleteOldFiles(): number {
    const maxFiles = Math.floor(this.#limits.maxTotalBytes / this.#limits.maxFileBytes);
    const oldFiles = listStoreFiles(this.#folder).slice(0, -maxFiles);
    for (const old of oldFiles) rmSync(getStoreFilePath(this.#folder, old));
    return oldFiles.length;
  }

  /** Terminates a record that a crash left half written. Readers skip such records. */
  #terminateLastRecord(): void {
    const last = Buffer.alloc(1);
    if (this.#bytes === 0) return;
    readSync(this.#fd, last, 0, 1, this.#bytes - 1);
    if (last[0] !== 10) this.#bytes += writeSync(this.#fd, '\n');
  }
}

/** Lists the numbers of the store's files, oldest first. */
export function listStoreFiles(folder: string): number[] {
  const numbers = readdirSync(folder).map((file) => Number(/^(\d+)\.jsonl$/.exec(file)?.[1]));
  return numbers.filter((number) => number > 0).sort((a, b) => a - b);
}

export function getStoreFilePath(folder: string, number: number): string {
  return join(folder, `${number}.jsonl`);
}
