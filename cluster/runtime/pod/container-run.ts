import { text } from 'node:stream/consumers';
import { setTimeout as pause } from 'node:timers/promises';
import { type Container, parseQuantity } from 'course/kit';
import type { MachineEvent } from '#small-cluster';
import { clusterNow } from '../../supervisor/steady-clock.ts';
import { explainStartError } from '../images/find-image.ts';
import type { LogWriter } from '../log/log-writer.ts';
import { readLog } from '../log/read-log.ts';
import type { Command } from '../shim/messages.ts';
import { awaitServer } from './await-server.ts';
import type { PodProcess, RunningCommand } from './pod-process.ts';

/** With what a container ends that has never started, as containerd tells it. */
const cannotRun = 128;

/**
 * Whoever starts a container with an input joins it as soon as it runs (`kubectl run -i`), and fails if it has ended by then. So
 * its start is told so much later, and together with its end if that comes first.
 */
const joinMs = 500;

/** One run of a container, from its start to its end. */
export class ContainerRun {
  readonly #tell: (news: MachineEvent) => void;
  #command: Command | undefined;
  #running: RunningCommand | undefined;
  #grace: number | undefined;
  #killer: NodeJS.Timeout | undefined;
  #reason: string | undefined;
  #ended = false;

  constructor(
    readonly id: string,
    readonly container: Container,
    readonly log: LogWriter,
    tell: (news: MachineEvent) => void,
  ) {
    this.#tell = tell;
  }

  /** Its process; undefined before its start and after its end. */
  get running(): RunningCommand | undefined {
    return this.#ended ? undefined : this.#running;
  }

  /** As what it was started: whatever else runs in it has the same variables and folder. */
  get command(): Command | undefined {
    return this.#command;
  }

  /** The most memory that it can use, in bytes. A limit of 0 is no limit. */
  get memoryLimit(): number {
    const limit = this.container.resources?.limits?.memory ?? '0';
    return Number(parseQuantity(limit).nano) / 1e9 || Infinity;
  }

  /** Runs until the command ends, and tells both. */
  async live(pod: PodProcess, command: Command): Promise<void> {
    this.#command = command;
    try {
      await pod.ready;
      this.#running = await pod.run(command);
      const at = clusterNow();
      if (this.#grace !== undefined) this.stop(this.#grace);
      const end = this.#outlive(this.#running);
      const begun = this.container.stdin ? pause(joinMs) : awaitServer(pod, this.container, end);
      const early = await Promise.race([end, begun]);
      const tellStart = () => this.#tell({ news: 'started', id: this.id, at });
      if (early === undefined) tellStart();
      const exitCode = early ?? (await end);
      const message = this.#running.lastWords() ?? (await this.#lastLines(exitCode));
      // Nothing may come between these two.
      if (early !== undefined) tellStart();
      this.#end(exitCode, this.#reason ?? (exitCode === 0 ? 'Completed' : 'Error'), message);
    } catch (error) {
      const { message } = error as Error;
      this.#end(cannotRun, 'StartError', explainStartError(message, this.container.image ?? ''));
    }
  }

  /** Asks it to end, and kills it when the grace period is over. A later call can change that period. */
  stop(gracePeriodSeconds: number): void {
    this.#grace = gracePeriodSeconds;
    if (!this.running) return;
    clearTimeout(this.#killer);
    this.running.signal('SIGTERM');
    this.#killer = setTimeout(() => this.kill(), gracePeriodSeconds * 1000);
  }

  /** Ends it at once, with all that it started. */
  kill(reason?: string): void {
    this.#reason ??= reason;
    this.running?.signal('SIGKILL');
  }

  /** Its output is read to the end before its end is told: people look into the log then. */
  async #outlive({ stdin, stdout, stderr, exitCode }: RunningCommand): Promise<number> {
    // A shell without anybody to talk to ends, as in a real cluster.
    if (!this.container.stdin && !this.container.tty) stdin.end();
    const written = [this.log.capture(stdout, 'stdout')];
    if (stderr) written.push(this.log.capture(stderr, 'stderr'));
    const code = await exitCode;
    await Promise.all(written);
    return code;
  }

  /** Upstream: kubernetes pkg/kubelet/kuberuntime/kuberuntime_container.go, readLastStringFromContainerLogs. */
  async #lastLines(exitCode: number): Promise<string | undefined> {
    const { terminationMessagePolicy } = this.container;
    if (exitCode === 0 || terminationMessagePolicy !== 'FallbackToLogsOnError') return undefined;
    const wish = { follow: false, timestamps: false, tailLines: 80 };
    return (await text(readLog(this.log, wish))).slice(-2048) || undefined;
  }

  #end(exitCode: number, reason: string, message?: string): void {
    this.#ended = true;
    clearTimeout(this.#killer);
    this.log.close();
    this.#tell({
      news: 'ended',
      id: this.id,
      at: clusterNow(),
      exitCode,
      reason,
      ...(message !== undefined && { message }),
    });
  }
}
