import { Worker } from 'node:worker_threads';
import { builtFile } from '../bundle/built-file.ts';
import { IdleThreadCache } from '../engine/idle-thread-cache.ts';
import type { PlayEvent, PlayRequest } from './play-protocol.ts';

type MessageHandler = (message: PlayEvent | PlayRequest) => void;

const idleWorker = new IdleThreadCache<PlayWorker>();

/**
 * The main thread's handle on a simulation thread. A released worker is reused for the next
 * simulation.
 */
export class PlayWorker {
  private readonly worker = new Worker(builtFile('play-thread.js'), { env: {} });
  private onMessage: MessageHandler | undefined;
  hasExited = false;

  private constructor() {
    this.worker.on('message', (message) => this.onMessage?.(message));
    this.worker.on('error', (error: Error) => {
      this.hasExited = true;
      this.onMessage?.({ type: 'error', message: error.stack ?? String(error) });
    });
  }

  static take(onMessage: MessageHandler): PlayWorker {
    const thread = idleWorker.take() ?? new PlayWorker();
    thread.onMessage = onMessage;
    thread.worker.ref();
    return thread;
  }

  post(message: unknown): void {
    this.worker.postMessage(message);
  }

  /** Returns the worker for reuse. Only call it between commands. */
  release(): void {
    this.onMessage = undefined;
    this.post('forget');
    this.worker.unref();
    if (!this.hasExited) idleWorker.put(this);
  }

  async stop(): Promise<void> {
    this.hasExited = true;
    await this.worker.terminate();
  }
}
