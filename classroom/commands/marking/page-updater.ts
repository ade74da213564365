import type { ClassPages } from '../../outputs/class-pages.ts';

const minIntervalMs = 3000;
/** In a large class, wait this many times as long as an update took, so marking stays responsive. */
const idleFactor = 10;

/**
 * Keeps a class's static pages current while it's being marked. It polls, because a colleague who
 * shares the database can change the class at any time.
 */
export class PageUpdater {
  #timer: NodeJS.Timeout | undefined;
  #isStopped = false;
  #lastWarning = '';

  constructor(
    private readonly pages: ClassPages,
    private readonly warn?: (line: string) => void,
  ) {}

  start(delayMs: number = minIntervalMs): void {
    clearTimeout(this.#timer);
    if (!this.#isStopped) this.#timer = setTimeout(() => void this.#poll(), delayMs);
  }

  /**
   * Writes the feedback before a save is confirmed, so it's current even if the process is killed.
   * The class page waits for a pause.
   */
  async afterSave(): Promise<void> {
    await this.pages.updateFeedback().catch((error) => this.#warnOnce(error));
    this.start();
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    clearTimeout(this.#timer);
    await this.pages.update();
  }

  async #poll(): Promise<void> {
    const startMs = performance.now();
    await this.pages.update().catch((error) => this.#warnOnce(error));
    this.start(Math.max(minIntervalMs, idleFactor * (performance.now() - startMs)));
  }

  #warnOnce(error: Error): void {
    const warning = this.pages.describeFailure(error);
    if (warning !== this.#lastWarning) this.warn?.(warning);
    this.#lastWarning = warning;
  }
}
