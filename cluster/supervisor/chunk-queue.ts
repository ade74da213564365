/** An async iterator over strings that are pushed as they arrive. */
export class ChunkQueue implements AsyncIterableIterator<string> {
  readonly #onCancel: () => void;
  readonly #chunks: string[] = [];
  #hasEnded = false;
  #wake: (() => void) | undefined;

  /** `onCancel` is called if the reader stops before the end. */
  constructor(onCancel: () => void) {
    this.#onCancel = onCancel;
  }

  push(text: string): void {
    if (text) this.#chunks.push(text);
    this.#wake?.();
  }

  end(): void {
    this.#hasEnded = true;
    this.#wake?.();
  }

  async next(): Promise<IteratorResult<string>> {
    while (this.#chunks.length === 0) {
      if (this.#hasEnded) return { done: true, value: undefined };
      await new Promise<void>((resolve) => {
        this.#wake = resolve;
      });
    }
    return { done: false, value: this.#chunks.splice(0).join('') };
  }

  async return(): Promise<IteratorResult<string>> {
    if (!this.#hasEnded) this.#onCancel();
    this.end();
    return { done: true, value: undefined };
  }

  [Symbol.asyncIterator](): this {
    return this;
  }
}
