import { text } from 'node:stream/consumers';
import { setTimeout as pause } from 'node:timers/promises';
import { type Container, quantityValue } from 'course/kit';
import type { ContainerFiles, MachineEvent, MountedFile, SharedFolders } from '#kubernetes-logic';
import { clusterNow } from '../../supervisor/steady-clock.ts';
import type { LogWriter } from '../log/log-writer.ts';
import { readLog } from '../log/read-log.ts';
import type { Command, Rootfs } from '../shim/messages.ts';
import { awaitServer } from './await-server.ts';
import type { ContainerImage, ContainerPlan } from './container-image.ts';
import type { PodProcess, RunningCommand } from './pod-process.ts';

/** The exit code that containerd reports for a container that never started. */
const startErrorExitCode = 128;

/**
 * `kubectl run -i` attaches as soon as the container is running, and fails if it has exited by
 * then. So for a container with stdin, the start is reported after this delay, or together with the
 * exit if that comes first.
 */
const attachDelayMs = 500;

/** Returns the memory limit in bytes. A limit of 0 means unlimited. */
export function parseMemoryLimit(resources: Container['resources']): number {
  return quantityValue(resources?.limits?.memory ?? '0') || Infinity;
}

/** The volumes and files that the kubelet mounts into a container. */
export type ContainerMounts = ContainerFiles & SharedFolders;

/** A container's mounts, and whose processes it sees. */
type ContainerSetup = ContainerMounts & Pick<Rootfs, 'sharesProcesses' | 'targetContainer'>;

/** One run of a container, from start to exit. */
export class ContainerRun {
  /** In bytes. It changes when the container is resized. */
  memoryLimit: number;
  readonly #emit: (event: MachineEvent) => void;
  #plan: ContainerPlan | undefined;
  #running: RunningCommand | undefined;
  #gracePeriodSeconds: number | undefined;
  #killTimer: NodeJS.Timeout | undefined;
  #reason: string | undefined;
  #ended = false;
  readonly #start = Promise.withResolvers<void>();
  /** Resolves once the container has started, or has failed to. */
  readonly started: Promise<void> = this.#start.promise;

  constructor(
    readonly id: string,
    readonly container: Container,
    readonly image: ContainerImage,
    readonly log: LogWriter,
    emit: (event: MachineEvent) => void,
  ) {
    this.#emit = emit;
    this.memoryLimit = parseMemoryLimit(container.resources);
  }

  get hasEnded(): boolean {
    return this.#ended;
  }

  /** The container's process, or undefined before it starts and after it exits. */
  get running(): RunningCommand | undefined {
    return this.#ended ? undefined : this.#running;
  }

  /** Describes a command that has the container's user, environment and working directory. */
  describeCommand(command: readonly string[]): Command {
    const { getIdentity, folder } = this.#plan!;
    const { name: container } = this.container;
    return { container, command, ...getIdentity(command), folder, terminal: false, stdin: false };
  }

  /** Runs the container to completion after `turn`, and emits the `started` and `ended` events. */
  async execute(pod: PodProcess, setup: ContainerSetup, turn?: Promise<void>): Promise<void> {
    try {
      this.#plan = await this.image.prepare(pod);
      const { notice } = this.#plan;
      const command = this.#create(pod, this.#plan, setup);
      await Promise.all([pod.ready, turn]);
      this.#running = await pod.run(command);
      const at = clusterNow();
      if (this.#gracePeriodSeconds !== undefined) this.stop(this.#gracePeriodSeconds);
      const exited = this.#waitForExit(this.#running);
      const ready = this.container.stdin
        ? pause(attachDelayMs)
        : awaitServer(pod, this.image.ports.awaited, exited);
      const earlyExitCode = await Promise.race([exited, ready]);
      this.#start.resolve();
      const emitStarted = () =>
        this.#emit({ type: 'started', id: this.id, at, ...(notice && { notice }) });
      if (earlyExitCode === undefined) emitStarted();
      const exitCode = earlyExitCode ?? (await exited);
      const message = this.#running.getTerminationMessage() ?? (await this.#readLogTail(exitCode));
      // Don't await between these two events: they must be delivered together.
      if (earlyExitCode !== undefined) emitStarted();
      this.#finish(exitCode, this.#reason ?? (exitCode === 0 ? 'Completed' : 'Error'), message);
    } catch (error) {
      const { message } = error as Error;
      this.#finish(startErrorExitCode, 'StartError', this.image.explainStartError(message));
    }
  }

  /** Has the shim create the container's rootfs, and returns the command to run in it. */
  #create(pod: PodProcess, plan: ContainerPlan, setup: ContainerSetup): Command {
    const { image, user, files = [], command, stopSignal } = plan;
    const {
      name,
      stdin = false,
      tty = false,
      terminationMessagePath,
      securityContext,
    } = this.container;
    const isFree = ({ path }: MountedFile) => !setup.files.some((file) => file.path === path);
    pod.createRootfs({
      ...setup,
      container: name,
      image,
      user,
      files: [...files.filter(isFree), ...setup.files],
      isReadOnly: securityContext?.readOnlyRootFilesystem ?? false,
      terminationMessagePath: terminationMessagePath || '/dev/termination-log',
    });
    return { ...this.describeCommand(command), stopSignal, stdin, terminal: tty, isMain: true };
  }

  /**
   * Sends SIGTERM, then SIGKILL after the grace period. Calling it again replaces the grace period.
   */
  stop(gracePeriodSeconds: number): void {
    this.#gracePeriodSeconds = gracePeriodSeconds;
    if (!this.running) return;
    clearTimeout(this.#killTimer);
    this.running.signal('SIGTERM');
    this.#killTimer = setTimeout(() => this.kill(), gracePeriodSeconds * 1000);
  }

  /** Kills the container and all of its child processes. */
  kill(reason?: string): void {
    this.#reason ??= reason;
    this.running?.signal('SIGKILL');
  }

  /**
   * Waits for the exit code and for all output to be logged, because users read the log as soon as
   * they see the exit.
   */
  async #waitForExit({ stdout, stderr, exitCode }: RunningCommand): Promise<number> {
    const written = [this.log.capture(stdout, 'stdout')];
    if (stderr) written.push(this.log.capture(stderr, 'stderr'));
    const code = await exitCode;
    await Promise.all(written);
    return code;
  }

  /**
   * Returns the end of the log for `FallbackToLogsOnError`.
   * Upstream: kubernetes pkg/kubelet/kuberuntime/kuberuntime_container.go,
   * readLastStringFromContainerLogs.
   */
  async #readLogTail(exitCode: number): Promise<string | undefined> {
    const { terminationMessagePolicy } = this.container;
    if (exitCode === 0 || terminationMessagePolicy !== 'FallbackToLogsOnError') return undefined;
    const options = { follow: false, timestamps: false, tailLines: 80 };
    return (await text(readLog(this.log, options))).slice(-2048) || undefined;
  }

  #finish(exitCode: number, reason: string, message?: string): void {
    this.#ended = true;
    this.#start.resolve();
    clearTimeout(this.#killTimer);
    this.log.close();
    this.image.release();
    this.#emit({
      type: 'ended',
      id: this.id,
      at: clusterNow(),
      exitCode,
      reason,
      ...(message !== undefined && { message }),
    });
  }
}
