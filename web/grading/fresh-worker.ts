import { assetUrl } from '../frame/site-url.ts';
import type { Order, Progress, Result } from '../worker/protocol.ts';
import { tellNotLoaded } from './fetch-built.ts';

const program = 'worker.js';
const lookEveryMs = 100;
/** A worker may be silent for so many times the limit of a test: the suite's own work is in that, and the computer may be busy. */
const patience = 2;

/** How the page waits for an order. */
export interface Waiting {
  readonly timeLimitMs: number;
  readonly hear?: (progress: Progress) => void;
}

/** A worker in which nothing has run. */
export class FreshWorker {
  private static ahead: FreshWorker | undefined;
  private readonly worker = new Worker(assetUrl(program));
  /** Its time counts only when it has been loaded. */
  private hasStarted = false;
  private failure: Result | undefined;
  private hear: (message: Progress | Result) => void = () => {};

  private constructor() {
    this.worker.onmessage = ({ data }: MessageEvent<Progress | Result>) => {
      this.hasStarted = true;
      this.hear(data);
    };
    this.worker.onerror = ({ message }) => {
      if (this.hasStarted) return;
      this.failure = { type: 'error', message: message ?? tellNotLoaded(program) };
      this.hear(this.failure);
    };
  }

  /** Starts the next one, so that nobody waits for it. */
  static prepare(): FreshWorker {
    if (!FreshWorker.ahead || FreshWorker.ahead.failure) FreshWorker.ahead = new FreshWorker();
    return FreshWorker.ahead;
  }

  static take(): FreshWorker {
    const taken = FreshWorker.prepare();
    FreshWorker.ahead = undefined;
    return taken;
  }

  /** Gives how an order has ended. A worker that falls silent is of no further use. */
  ask(order: Order, { timeLimitMs, hear }: Waiting): Promise<Result | 'silent'> {
    let timer: ReturnType<typeof setInterval> | undefined;
    return new Promise<Result | 'silent'>((resolve) => {
      if (this.failure) return resolve(this.failure);
      // Looks are counted, and not the clock's time, which goes on while a computer sleeps.
      let silentMs = 0;
      timer = setInterval(() => {
        if (this.hasStarted) silentMs += lookEveryMs;
        if (silentMs >= timeLimitMs * patience) resolve('silent');
      }, lookEveryMs);
      this.hear = (message) => {
        silentMs = 0;
        if (isResult(message)) resolve(message);
        else hear?.(message);
      };
      this.worker.postMessage(order);
    }).finally(() => clearInterval(timer));
  }

  /** Ends it wherever it stands, and with it the order that is under way. */
  stop(): void {
    this.worker.terminate();
    this.failure = { type: 'error', message: 'the worker was stopped' };
    this.hear(this.failure);
  }
}

function isResult(message: Progress | Result): message is Result {
  return ['done', 'frames', 'answer', 'error'].includes(message.type);
}
