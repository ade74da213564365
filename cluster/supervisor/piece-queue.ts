/** Texts that come one after the other, for somebody who waits for each. */
export class PieceQueue implements AsyncIterableIterator<string> {
  readonly #onLeave: () => void;
  readonly #texts: string[] = [];
  #isOver = false;
  #wake: (() => void) | undefined;

  /** `onLeave` is called when the reader goes before the end. */
  constructor(onLeave: () => void) {
    this.#onLeave = onLeave;
  }

  push(text: string): void {
    if (text) this.#texts.push(text);
    this.#wake?.();
  }

  end(): void {
    this.#isOver = true;
    this.#wake?.();
  }

  async next(): Promise<IteratorResult<string>> {
    while (this.#texts.length === 0) {
      if (this.#isOver) return { done: true, value: undefined };
      await new Promise<void>((resolve) => {
        this.#wake = resolve;
      });
    }
    return { done: false, value: this.#texts.splice(0).join('') };
  }

  async return(): Promise<IteratorResult<string>> {
    if (!this.#isOver) this.#onLeave();
    this.end();
    return { done: true, value: undefined };
  }

  [Symbol.asyncIterator](): this {
    return this;
  }
}
