import { Worker } from 'node:worker_threads';
import { getCompileCacheEnv } from '../../platform/index.ts';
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

/** Handles the suite thread's requests and events during one command. */
export interface ThreadHost {
  handleRequest(request: ThreadRequest): Promise<ThreadResponses[ThreadRequest['method']]>;
  handleEvent(event: ThreadEvent): void;
}

/**
 * With a heap limit at least this large, V8 uses shorter calls to its built-ins. A thread actually
 * uses about 60 MB.
 */
const maxHeapMb = 2048;

/** The main thread's handle on the worker thread that runs suites. */
export class SuiteThread {
  private host: ThreadHost | undefined;

  private constructor(
    private readonly worker: Worker,
    readonly status: ThreadStatus,
  ) {
    worker.on('message', (message: ThreadEvent | ThreadRequest) => void this.receive(message));
    worker.on('error', (error: Error) => this.reportBroken(error.stack ?? String(error)));
    worker.on('exit', () => this.reportBroken('the suite thread exited'));
    worker.unref();
  }

  static start(): SuiteThread {
    const status = new ThreadStatus();
    const worker = new Worker(builtFile('suite-thread.js'), {
      workerData: { statusMemory: status.memory } satisfies ThreadData,
      env: getCompileCacheEnv(),
      resourceLimits: { maxOldGenerationSizeMb: maxHeapMb },
    });
    return new SuiteThread(worker, status);
  }

  /** Sends a command to the thread. From now on, `host` handles its messages. */
  startCommand(command: GradeCommand | ListCommand, host: ThreadHost): void {
    this.host = host;
    this.worker.ref();
    this.worker.postMessage(command);
  }

  /** Marks the command as finished, so that the thread no longer keeps the process alive. */
  markIdle(): void {
    this.host = undefined;
    this.worker.unref();
  }

  async stop(): Promise<void> {
    await this.worker.terminate();
  }

  private reportBroken(message: string): void {
    this.host?.handleEvent({ type: 'error', message });
  }

  private async receive(message: ThreadEvent | ThreadRequest): Promise<void> {
    if ('type' in message) return this.host?.handleEvent(message);
    this.worker.postMessage(await this.host?.handleRequest(message));
    this.status.wake();
  }
}
