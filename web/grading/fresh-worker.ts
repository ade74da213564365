import { assetUrl } from '../frame/site-url.ts';
import type { WorkerCommand, WorkerProgress, WorkerResult } from '../worker/protocol.ts';
import { formatLoadError } from './fetch-json-asset.ts';

const workerScript = 'worker.js';
const tickMs = 100;
/**
 * A worker may stay silent for this multiple of a test's time limit, which allows for the suite's
 * own work and a busy machine.
 */
const timeoutFactor = 2;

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
    let timer: ReturnType<typeof setInterval> | undefined;
    return new Promise<WorkerResult | 'silent'>((resolve) => {
      if (this.failure) return resolve(this.failure);
      // Count timer ticks instead of wall-clock time, which keeps running while the machine sleeps.
      let silentMs = 0;
      timer = setInterval(() => {
        if (this.hasStarted) silentMs += tickMs;
        if (silentMs >= timeLimitMs * timeoutFactor) resolve('silent');
      }, tickMs);
      this.handleMessage = (message) => {
        silentMs = 0;
        if (isResult(message)) resolve(message);
        else onProgress?.(message);
      };
      this.worker.postMessage(command);
    }).finally(() => clearInterval(timer));
  }

  /** Terminates the worker immediately, failing any pending command. */
  stop(): void {
    this.worker.terminate();
    this.failure = { type: 'error', message: 'the worker was stopped' };
    this.handleMessage(this.failure);
  }
}

function isResult(message: WorkerProgress | WorkerResult): message is WorkerResult {
  return ['done', 'frames', 'answer', 'error'].includes(message.type);
}
