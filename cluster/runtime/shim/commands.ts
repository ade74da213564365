import { type ChildProcess, spawn } from 'node:child_process';
import { constants } from 'node:os';
import { sendEvent } from './daemon-channel.ts';
import type { Command, Rootfs } from './messages.ts';
import { closeWriteEnds, createOutputPipes } from './output-pipe.ts';
import { getProcessTree, listProcesses } from './process-table.ts';
import { enterRootfs } from './rootfs/enter-rootfs.ts';
import { getRootfsPath, type PodLayout } from './rootfs/pod-layout.ts';
import { resolveExecutable } from './rootfs/resolve-executable.ts';
import { readTerminationMessage } from './rootfs/termination-message.ts';
import { killTree, sendSignal } from './send-signal.ts';
import { resizeTerminal, withTerminal } from './terminal.ts';

// How long to keep trying to resize a terminal that's still starting, and how often.
const terminalStartTimeoutMs = 5000;
const retryMs = 100;

/**
 * Manages the processes in a Pod: its containers, and commands run in them with exec. It runs in
 * the Pod's shim process, and reports to the cluster daemon with `sendEvent`. `layout.system` is
 * set only if the Pod is isolated with bubblewrap.
 */
export class Commands {
  readonly #running = new Map<number, ChildProcess>();
  readonly #resizeTimers = new Map<number, NodeJS.Timeout>();
  readonly #layout: PodLayout;

  constructor(layout: PodLayout) {
    this.#layout = layout;
  }

  /** Starts a command and hands its streams to the daemon. */
  run(id: number, rootfs: Rootfs, options: Command): void {
    const command = options.command.with(0, resolveExecutable(this.#layout, rootfs, options));
    const { env, folder, terminal } = options;
    const fullCommand = terminal ? withTerminal(command) : command;
    const [program, ...args] = enterRootfs(this.#layout, rootfs, folder, fullCommand);
    const pipes = createOutputPipes(this.#layout.home, terminal ? 1 : 2);
    const [out, err = out] = pipes;
    const child = spawn(program!, args, {
      stdio: ['pipe', out?.writeEnd ?? 'pipe', err?.writeEnd ?? 'pipe'],
      env,
      // Use a separate process group, so that it can be killed with all its children.
      detached: true,
      cwd: this.#layout.system ? '/' : getRootfsPath(this.#layout, rootfs.container),
    });
    closeWriteEnds(pipes);
    child.once('error', ({ message }) => sendEvent({ type: 'failed', id, message }));
    if (child.pid === undefined) return;
    this.#running.set(id, child);
    child.once('exit', (code, signal) =>
      this.#handleExit(
        id,
        code ?? 128 + constants.signals[signal!],
        readTerminationMessage(this.#layout, rootfs),
      ),
    );
    const { stdin, stdout, stderr } = child;
    // Node closes or drains these streams when the command exits, possibly before the daemon has
    // them.
    Object.assign(child, { stdin: null, stdout: null, stderr: null, stdio: [] });
    sendEvent({ type: 'stream', id, name: 'stdin' }, stdin as never);
    sendEvent({ type: 'stream', id, name: 'stdout' }, out?.reader ?? (stdout as never));
    if (!terminal)
      sendEvent({ type: 'stream', id, name: 'stderr' }, err?.reader ?? (stderr as never));
    sendEvent({ type: 'running', id, pid: child.pid });
  }

  /** Sends a signal. As in a container runtime, SIGTERM goes only to the main process. */
  signal(id: number, signal: 'SIGTERM' | 'SIGKILL'): void {
    const pid = this.#running.get(id)?.pid;
    if (pid === undefined) return;
    if (signal === 'SIGKILL') killTree(pid);
    else sendSignal(this.#findMainPid(pid), signal);
  }

  /** Resizes the terminal. Retries, because kubectl sends the size before the terminal exists. */
  resize(id: number, columns: number, rows: number): void {
    clearTimeout(this.#resizeTimers.get(id));
    const tryResize = (remainingMs: number) => {
      const pid = this.#running.get(id)?.pid;
      if (pid === undefined || resizeTerminal(getProcessTree(pid, listProcesses()), columns, rows))
        return;
      if (remainingMs > 0)
        this.#resizeTimers.set(id, setTimeout(tryResize, retryMs, remainingMs - retryMs));
    };
    tryResize(terminalStartTimeoutMs);
  }

  killAll(): void {
    for (const { pid } of this.#running.values()) killTree(pid!);
  }

  /** With isolation, the first process is bubblewrap and the command is its child. */
  #findMainPid(pid: number): number {
    return (this.#layout.system && getProcessTree(pid, listProcesses())[1]?.pid) || pid;
  }

  /** Kills any processes that the command left behind, as happens when a container exits. */
  #handleExit(id: number, exitCode: number, message: string): void {
    const { pid } = this.#running.get(id)!;
    this.#running.delete(id);
    clearTimeout(this.#resizeTimers.get(id));
    this.#resizeTimers.delete(id);
    sendSignal(-pid!, 'SIGKILL');
    sendEvent({ type: 'ended', id, exitCode, ...(message && { message }) });
  }
}
