import { type ChildProcess, fork } from 'node:child_process';
import { builtFile } from '../../../grader/hosting.ts';
import { getCompileCacheEnv, isWindows } from '../../../platform/index.ts';
import type { TryResult } from '../../store/job-queue.ts';
import type { GradingMessage, GradingProcessOptions } from './grading-protocol.ts';

/**
 * No grading should take this long for each test group: the engine leaves a group once the
 * student's code has used five times a test's time limit.
 */
const timeoutPerGroupMs = 5 * 60_000;

/**
 * The process is replaced after this many files, so that leaks don't grow with the class size. A
 * restart costs 0.1 s.
 */
const maxFilesPerProcess = 500;

/**
 * A child process that grades one file at a time. If it dies, only the current try is lost, and the
 * next call starts a new process.
 */
export class GradingProcess {
  private child: ChildProcess | undefined;
  private gradedCount = 0;

  constructor(
    private readonly options: GradingProcessOptions,
    private readonly maxFiles = maxFilesPerProcess,
  ) {}

  /** The process id, or undefined if no process is running. */
  get pid(): number | undefined {
    return this.child?.pid;
  }

  /** Grades one file. Never throws: if the process dies, the result reports an internal error. */
  async grade(request: GradingMessage): Promise<TryResult> {
    if (this.gradedCount >= this.maxFiles) await this.close();
    this.child ??= this.startProcess();
    this.gradedCount += 1;
    return this.sendRequest(this.child, request);
  }

  private sendRequest(child: ChildProcess, request: GradingMessage): Promise<TryResult> {
    return new Promise((resolve) => {
      const timeoutMs = timeoutPerGroupMs * Object.keys(request.exercise.points).length;
      const timer = setTimeout(() => child.kill('SIGKILL'), timeoutMs);
      const settle = (result: TryResult) => {
        clearTimeout(timer);
        child.off('message', onMessage);
        child.off('exit', onExit);
        resolve(result);
      };
      const onMessage = (message: unknown) => settle(message as TryResult);
      const onExit = (code: number | null, signal: string | null) =>
        settle({ failure: `the grading process exited (${signal ?? `exit code ${code}`})` });
      child.once('message', onMessage);
      child.once('exit', onExit);
      // If the process is already dead, its exit event is on the way.
      child.send(request, (error) => void (error && child.kill('SIGKILL')));
    });
  }

  /** Stops the process and resolves when it has exited. */
  async close(): Promise<void> {
    const { child } = this;
    if (!child) return;
    const exited = new Promise((resolve) => child.once('exit', resolve));
    child.disconnect();
    await exited;
  }

  private startProcess(): ChildProcess {
    this.gradedCount = 0;
    const { PATH, HOME, TMPDIR } = process.env;
    const child = fork(builtFile('lane-process.js'), [JSON.stringify(this.options)], {
      // Use a minimal environment, so there's nothing in it to read. Certificate variables would
      // also slow down Node's startup.
      env: { PATH, HOME, TMPDIR, ...getCompileCacheEnv() },
      execArgv: [],
      // Ctrl+C would kill its compiler, and count against the file. Windows would open a window.
      detached: !isWindows,
      stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
    });
    child.on('error', () => {});
    child.once('exit', () => {
      this.child = undefined;
    });
    return child;
  }
}
