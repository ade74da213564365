import { Worker } from 'node:worker_threads';
import { builtFile } from '../bundle/built-file.ts';
import type {
  GradeCommand,
  ListCommand,
  ThreadData,
  ThreadEvent,
  ThreadRequest,
  ThreadResponses,
} from './thread/protocol.ts';
import { ThreadStatus } from './thread/thread-status.ts';

/** Who serves the suite thread during one piece of work. */
export interface ThreadHost {
  answer(question: ThreadRequest): Promise<ThreadResponses[ThreadRequest['ask']]>;
  notice(notice: ThreadEvent): void;
}

/** From this limit on, V8 calls its own functions by a shorter way. A thread uses some 60 MB. */
const heapMegabytes = 2048;

/** The suite thread as the main thread sees it. */
export class SuiteThread {
  private host: ThreadHost | undefined;

  private constructor(
    private readonly worker: Worker,
    readonly pulse: ThreadStatus,
  ) {
    worker.on('message', (message: ThreadEvent | ThreadRequest) => void this.receive(message));
    worker.on('error', (error) => this.reportBroken(error.stack ?? String(error)));
    worker.on('exit', () => this.reportBroken('the suite thread exited'));
    worker.unref();
  }

  static start(): SuiteThread {
    const pulse = new ThreadStatus();
    const worker = new Worker(builtFile('suite-thread.js'), {
      workerData: { statusMemory: pulse.memory } satisfies ThreadData,
      env: {},
      resourceLimits: { maxOldGenerationSizeMb: heapMegabytes },
    });
    return new SuiteThread(worker, pulse);
  }

  /** Begins a piece of work; from now on `host` serves the thread. */
  begin(order: GradeCommand | ListCommand, host: ThreadHost): void {
    this.host = host;
    this.worker.ref();
    this.worker.postMessage(order);
  }

  /** The work is over: the thread keeps nobody waiting any more. */
  rest(): void {
    this.host = undefined;
    this.worker.unref();
  }

  async stop(): Promise<void> {
    await this.worker.terminate();
  }

  private reportBroken(message: string): void {
    this.host?.notice({ say: 'broke', message });
  }

  private async receive(message: ThreadEvent | ThreadRequest): Promise<void> {
    if ('say' in message) return this.host?.notice(message);
    this.worker.postMessage(await this.host?.answer(message));
    this.pulse.wake();
  }
}
