import { assetUrl } from '../frame/site-url.ts';
import type { WorkerCommand, WorkerProgress, WorkerResult } from '../worker/protocol.ts';
import { formatLoadError } from './fetch-json-asset.ts';

const workerScript = 'worker.js';

export interface SendOptions {
  readonly timeLimitMs: number;
  readonly onProgress?: (progress: WorkerProgress) => void;
}

/** A Web Worker that hasn't run any code yet, for a single grading or simulation run. */
export class FreshWorker {
  private static spare: FreshWorker | undefined;
  private readonly worker = new Worker(assetUrl(workerScript));
  /** The timeout only starts counting once the worker has loaded. */
  private hasStarted = false;
  private failure: WorkerResult | undefined;
  private handleMessage: (message: WorkerProgress | WorkerResult) => void = () => {};

  private constructor() {
    this.worker.onmessage = ({ data }: MessageEvent<WorkerProgress | WorkerResult>) => {
      this.hasStarted = true;
      this.handleMessage(data);
    };
    this.worker.onerror = ({ message }) => {
      if (this.hasStarted) return;
      this.failure = { type: 'error', message: message ?? formatLoadError(workerScript) };
      this.handleMessage(this.failure);
    };
  }

  /** Starts the next worker in advance, so that it's ready when needed. */
  static prepare(): FreshWorker {
    if (!FreshWorker.spare || FreshWorker.spare.failure) FreshWorker.spare = new FreshWorker();
    return FreshWorker.spare;
  }

  static take(): FreshWorker {
    const taken = FreshWorker.prepare();
    FreshWorker.spare = undefined;
    return taken;
  }

  /**
   * Sends a command and resolves with its result, or with `silent` if the worker stops responding.
   * It can't be reused after that.
   */
  send(
    command: WorkerCommand,
    { timeLimitMs, onProgress }: SendOptions,
  ): Promise<WorkerResult | 'silent'> {
    let cancelTimeout = () => {};
    return new Promise<WorkerResult | 'silent'>((resolve) => {
      if (this.failure) return resolve(this.failure);
      const restartTimeout = () => {
        cancelTimeout();
        cancelTimeout = FreshWorker.startTimeout(timeLimitMs, () => resolve('silent'));
      };
      if (this.hasStarted) restartTimeout();
      this.handleMessage = (message) => {
        if (isResult(message)) return resolve(message);
        restartTimeout();
        onProgress?.(message);
      };
      this.worker.postMessage(command);
    }).finally(() => {
      this.handleMessage = () => {};
      cancelTimeout();
    });
  }

  /**
   * Calls `onTimeout` once a worker has had the time to do `ms` of work, and returns a function that
   * cancels this. A timer alone can't tell a hang from a busy device or a frozen tab. So when it
   * fires, a second worker does that much work under the same conditions.
   */
  private static startTimeout(ms: number, onTimeout: () => void): () => void {
    let pacer: FreshWorker | undefined;
    const timer = setTimeout(() => {
      pacer = new FreshWorker();
      // A pacer that fails to load also ends the wait, or a hang would go on forever.
      pacer.handleMessage = (message) => isResult(message) && onTimeout();
      pacer.worker.postMessage({ spinMs: ms } satisfies WorkerCommand);
    }, ms);
    return () => {
      clearTimeout(timer);
      if (!pacer) return;
      pacer.handleMessage = () => {};
      pacer.stop();
    };
  }

  /** Terminates the worker immediately, failing any pending command. */
  stop(): void {
    this.worker.terminate();
    this.failure = { type: 'error', message: 'the worker was stopped' };
    this.handleMessage(this.failure);
  }
}

function isResult(message: WorkerProgress | WorkerResult): message is WorkerResult {
  return ['done', 'frames', 'answer', 'spun', 'error'].includes(message.type);
}
