import { readJson } from './read-json.ts';
import { replaceFile } from './replace-file.ts';

/** A crash loses at most this much history, such as a container's last restart. */
const writeDelayMs = 500;

/**
 * Saves what the kubelets know about their containers, so that a finished Pod doesn't run again
 * after a restart.
 */
export class RuntimeStateFile {
  readonly #path: string;
  #states: Readonly<Record<string, string>> = {};
  #writeTimer: NodeJS.Timeout | undefined;

  constructor(path: string) {
    this.#path = path;
  }

  /**
   * Returns the states by node. A file corrupted by a power failure counts as empty, and the
   * kubelets then inspect their containers again.
   */
  read(): Record<string, string> {
    return (readJson(this.#path) ?? {}) as Record<string, string>;
  }

  save(states: Readonly<Record<string, string>>): void {
    this.#states = states;
    this.#writeTimer ??= setTimeout(() => this.#tryFlush(), writeDelayMs);
  }

  /** Keeps retrying while the disk is full. */
  #tryFlush(): void {
    try {
      this.flush();
    } catch {
      this.save(this.#states);
    }
  }

  /** Writes any pending changes. */
  flush(): void {
    if (!this.#writeTimer) return;
    clearTimeout(this.#writeTimer);
    this.#writeTimer = undefined;
    replaceFile(this.#path, JSON.stringify(this.#states));
  }
}
