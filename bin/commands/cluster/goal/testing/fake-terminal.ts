/** What the commands under test have for a terminal: its output, Ctrl+C and one answer. */
class FakeTerminal {
  #answer = false;
  #output = '';
  #controllers: AbortController[] = [];
  #onWatching = () => {};

  open(isTerminal: boolean, answer: boolean): void {
    process.stdin.isTTY = isTerminal;
    process.stdout.isTTY = isTerminal;
    this.#answer = answer;
  }

  readonly print = (text: string): void => {
    this.#output += text;
    if (text.includes('This terminal tracks')) this.#onWatching();
  };

  take(): string {
    const output = this.#output;
    this.#output = '';
    return output;
  }

  whenWatching(): Promise<true> {
    return new Promise((resolve) => {
      this.#onWatching = () => resolve(true);
    });
  }

  readonly confirm = async (question: string): Promise<boolean> => {
    this.print(`${question} (y/N) ${this.#answer ? 'y' : 'n'}\n`);
    return this.#answer;
  };

  readonly withInterrupt = <T>(work: (signal: AbortSignal) => Promise<T>): Promise<T> => {
    const controller = new AbortController();
    this.#controllers.push(controller);
    return work(controller.signal);
  };

  interrupt(): void {
    for (const controller of this.#controllers.splice(0)) controller.abort();
  }
}

export const terminal = new FakeTerminal();
