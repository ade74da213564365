import { type ChildProcess, spawn } from 'node:child_process';
import { constants } from 'node:os';
import type { Writable } from 'node:stream';
import { sendEvent } from './daemon-channel.ts';
import type { Command } from './messages.ts';
import { closeWriteEnds, createOutputPipes } from './output-pipe.ts';
import { getProcessTree, listProcesses } from './process-table.ts';
import type { ContainerRoot } from './rootfs/create-rootfs.ts';
import { enterRootfs } from './rootfs/enter-rootfs.ts';
import type { PodLayout } from './rootfs/pod-layout.ts';
import { readTerminationMessage } from './rootfs/termination-message.ts';
import { killTree, sendSignal } from './send-signal.ts';
import { resizeTerminal } from './terminal.ts';
import { entrypointLoopMessage, watchEntrypoint } from './watch-entrypoint.ts';

// How long to keep trying to resize a terminal that's still starting, and how often.
const terminalStartTimeoutMs = 5000;
const retryMs = 100;

interface RunningProcess {
  readonly pid: number;
  /** How many processes, such as bubblewrap, there are above the command's own. */
  readonly depth: number;
  readonly stopSignal: NodeJS.Signals | number;
}

/**
 * Manages the processes in a Pod: its containers, and commands run in them with exec. It runs in
 * the Pod's shim process, and reports to the cluster daemon with `sendEvent`. `layout.system` is
 * set only if the Pod is isolated with bubblewrap.
 */
export class Commands {
  readonly #running = new Map<number, RunningProcess>();
  readonly #resizeTimers = new Map<number, NodeJS.Timeout>();
  readonly #layout: PodLayout;

  constructor(layout: PodLayout) {
    this.#layout = layout;
  }

  /** Starts a command and hands its streams to the daemon. */
  run(id: number, container: ContainerRoot, options: Command): void {
    const { terminal, stopSignal = 'SIGTERM' } = options;
    const { argv, depth, env, cwd, inputs } = enterRootfs(container, options);
    const pipes = createOutputPipes(this.#layout.home, terminal ? 1 : 2);
    const [out, err = out] = pipes;
    const child = spawn(argv[0]!, argv.slice(1), {
      stdio: [
        'pipe',
        out?.writeEnd ?? 'pipe',
        err?.writeEnd ?? 'pipe',
        ...inputs.map(() => 'pipe' as const),
      ],
      env,
      // Use a separate process group, so that it can be killed with all its children.
      detached: true,
      cwd,
    });
    closeWriteEnds(pipes);
    child.once('error', ({ message }) => sendEvent({ type: 'failed', id, message }));
    const { pid } = child;
    if (pid === undefined) return;
    for (const [index, input] of inputs.entries())
      (child.stdio[3 + index] as Writable).on('error', () => {}).end(input);
    this.#running.set(id, { pid, depth, stopSignal });
    this.#watch(id, child, container);
    const { stdin, stdout, stderr } = child;
    // Node closes or drains these streams when the command exits, possibly before the daemon has
    // them.
    Object.assign(child, { stdin: null, stdout: null, stderr: null, stdio: [] });
    sendEvent({ type: 'stream', id, name: 'stdin' }, stdin as never);
    sendEvent({ type: 'stream', id, name: 'stdout' }, out?.reader ?? (stdout as never));
    if (!terminal)
      sendEvent({ type: 'stream', id, name: 'stderr' }, err?.reader ?? (stderr as never));
    sendEvent({ type: 'running', id, pid });
  }

  /** Sends a signal. As in a container runtime, SIGTERM goes only to the main process. */
  signal(id: number, signal: 'SIGTERM' | 'SIGKILL'): void {
    const running = this.#running.get(id);
    if (!running) return;
    if (signal === 'SIGKILL') killTree(running.pid);
    else sendSignal(findMainPid(running), running.stopSignal);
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
    for (const { pid } of this.#running.values()) killTree(pid);
  }

  /** Reports the command's exit, and ends it if it would never get past its entrypoint. */
  #watch(id: number, child: ChildProcess, { rootfs, root }: ContainerRoot): void {
    let failure: string | undefined;
    const onLoop = () => {
      failure = entrypointLoopMessage;
      killTree(child.pid!);
    };
    const stopWatching = root.fakesRoot ? watchEntrypoint(child.pid!, onLoop) : undefined;
    child.once('exit', (code, signal) => {
      stopWatching?.();
      const message = failure ?? readTerminationMessage(this.#layout, rootfs);
      this.#handleExit(id, code ?? 128 + constants.signals[signal!], message);
    });
  }

  /** Kills any processes that the command left behind, as happens when a container exits. */
  #handleExit(id: number, exitCode: number, message: string): void {
    const { pid } = this.#running.get(id)!;
    this.#running.delete(id);
    clearTimeout(this.#resizeTimers.get(id));
    this.#resizeTimers.delete(id);
    sendSignal(-pid, 'SIGKILL');
    sendEvent({ type: 'ended', id, exitCode, ...(message && { message }) });
  }
}

/** Each process above the command's own has only one child. */
function findMainPid({ pid, depth }: RunningProcess): number {
  return (depth > 0 && getProcessTree(pid, listProcesses())[depth]?.pid) || pid;
}
