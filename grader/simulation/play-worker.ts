import { Worker } from 'node:worker_threads';
import { builtFile } from '../bundle/built-file.ts';
import { Spare } from '../engine/spare.ts';
import type { PlayNotice, PlayQuestion } from './play-protocol.ts';

type Hear = (message: PlayNotice | PlayQuestion) => void;

const spare = new Spare<PlayWorker>();

/** The thread of a simulation as the main thread sees it. One that is given back plays the next simulation. */
export class PlayWorker {
  private readonly worker = new Worker(builtFile('play-thread.js'), { env: {} });
  private hear: Hear | undefined;
  hasEnded = false;

  private constructor() {
    this.worker.on('message', (message) => this.hear?.(message));
    this.worker.on('error', (error) => {
      this.hasEnded = true;
      this.hear?.({ say: 'broke', message: error.stack ?? String(error) });
    });
  }

  static take(hear: Hear): PlayWorker {
    const thread = spare.take() ?? new PlayWorker();
    thread.hear = hear;
    thread.worker.ref();
    return thread;
  }

  post(message: unknown): void {
    this.worker.postMessage(message);
  }

  /** Only between two orders. */
  giveBack(): void {
    this.hear = undefined;
    this.post('forget');
    this.worker.unref();
    if (!this.hasEnded) spare.keep(this);
  }

  async stop(): Promise<void> {
    this.hasEnded = true;
    await this.worker.terminate();
  }
}
