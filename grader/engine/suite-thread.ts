import { Worker } from 'node:worker_threads';
import { builtFile } from '../bundle/built-file.ts';
import type {
  GradeOrder,
  ListOrder,
  Notice,
  ThreadAnswers,
  ThreadQuestion,
  ThreadStart,
} from './thread/protocol.ts';
import { Pulse } from './thread/pulse.ts';

/** Who serves the suite thread during one piece of work. */
export interface ThreadHost {
  answer(question: ThreadQuestion): Promise<ThreadAnswers[ThreadQuestion['ask']]>;
  notice(notice: Notice): void;
}

/** From this limit on, V8 calls its own functions by a shorter way. A thread uses some 60 MB. */
const heapMegabytes = 2048;

/** The suite thread as the main thread sees it. */
export class SuiteThread {
  private host: ThreadHost | undefined;

  private constructor(
    private readonly worker: Worker,
    readonly pulse: Pulse,
  ) {
    worker.on('message', (message: Notice | ThreadQuestion) => void this.receive(message));
    worker.on('error', (error) => this.reportBroken(error.stack ?? String(error)));
    worker.on('exit', () => this.reportBroken('the suite thread exited'));
    worker.unref();
  }

  static start(): SuiteThread {
    const pulse = new Pulse();
    const worker = new Worker(builtFile('suite-thread.js'), {
      workerData: { pulse: pulse.memory } satisfies ThreadStart,
      env: {},
      resourceLimits: { maxOldGenerationSizeMb: heapMegabytes },
    });
    return new SuiteThread(worker, pulse);
  }

  /** Begins a piece of work; from now on `host` serves the thread. */
  begin(order: GradeOrder | ListOrder, host: ThreadHost): void {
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

  private async receive(message: Notice | ThreadQuestion): Promise<void> {
    if ('say' in message) return this.host?.notice(message);
    this.worker.postMessage(await this.host?.answer(message));
    this.pulse.ring();
  }
}
